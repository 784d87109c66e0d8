import {createHash} from 'node:crypto'
import {createReadStream} from 'node:fs'
import {open, readFile, stat, writeFile} from 'node:fs/promises'
import type {Deps} from '#core'
import {replaceFile} from '#lib'
import {decodeText} from '#lib/sheets'
import {
  isKnownSeal,
  maxSealTextLength,
  parseSealReference,
  sealTrail,
  serialiseMerkleLeaf,
  serialiseTrailSeal,
  type TrailVerification,
  verifyTrail,
} from '#services/seals'
import {
  type Command,
  type ExitCode,
  printResult,
  readArgs,
  t,
  UsageError,
  withDeps,
  withUnmigratedDeps,
} from './command.ts'
import {assertFileMayBeOverwritten, validateInstallationAndOutputFile} from './output-file.ts'

export const trailCommand: Command = {
  usage: {
    'trail verify': 'verify',
    'trail verify --against FILE': 'verifyAgainst',
    'trail seal FILE': 'seal',
    'trail export FILE': 'exportTrail',
  },
  async run([verb, ...args]) {
    if (verb === 'verify') return verify(args)
    const {values, positionals} = readArgs(args, {})
    const [file, ...rest] = positionals
    if (!file || (verb !== 'seal' && verb !== 'export')) throw new UsageError('incomplete', {command: 'trail'})
    if (rest.length > 0) throw new UsageError('tooMany', {said: rest.join(' ')})
    await validateInstallationAndOutputFile(file)
    return (verb === 'seal' ? seal : exportTrail)(file, values.json)
  },
}

async function verify(args: string[]): Promise<ExitCode> {
  const {values, positionals} = readArgs(args, {against: {type: 'string'}})
  // Reject a seal file passed without `--against`, because the user would wrongly assume that it was checked.
  if (positionals.length > 0) throw new UsageError('tooMany', {said: positionals.join(' ')})
  const options = values.against === undefined ? {} : {against: await readSealFile(values.against)}
  return report(await withUnmigratedDeps((deps) => verifyTrail(deps, {...options, modules: deps.modules})), values.json)
}

async function readSealFile(file: string) {
  const text = await stat(file)
    .then(({size}) => (size > 3 * maxSealTextLength ? '' : readFile(file).then((bytes) => decodeText(bytes))))
    .catch(() => null)
  if (text === null) throw new UsageError('noFile', {file})
  const reference = parseSealReference(text)
  if (!reference) throw new UsageError('noSeal', {file})
  return reference
}

async function seal(file: string, json?: boolean): Promise<ExitCode> {
  const {number, events, root, sealedAt, since} = await withDeps(async (deps) => {
    await assertFileMayBeOverwritten(file, () => isEarlierSeal(deps, file), 'cli.notReplaced.trail')
    const newest = await sealTrail(deps)
    await replaceFile(file, (temporaryFile) => writeFile(temporaryFile, serialiseTrailSeal(newest)))
    return newest
  })
  printResult(json, {events, root, sealedAt, number, sealedSince: since}, () => [
    t('cli.sealed', {number, events, file}),
  ])
  return 0
}

async function exportTrail(file: string, json?: boolean): Promise<ExitCode> {
  const found = await withDeps(async (deps) => {
    await sealTrail(deps)
    return replaceFile(file, async (temporaryFile) => {
      const out = await open(temporaryFile, 'wx')
      const verification = await verifyTrail(deps, {
        onSeal: (each, leaves) =>
          out.appendFile([...leaves.map(serialiseMerkleLeaf), serialiseTrailSeal(each)].join('\n')),
      }).finally(() => out.close())
      // The audit trail only grows, so a new export should begin with the whole content of the previous one. If it does
      // not, the trail was altered, and the previous export must be kept as evidence.
      await assertFileMayBeOverwritten(file, () => startsWithFile(temporaryFile, file), 'cli.notReplaced.trail')
      return verification
    })
  })
  return report(found, json)
}

/**
 * Returns whether a file contains a single seal (signed checkpoint) that matches this audit trail. A seal that does not
 * match must not be overwritten, because it may prove that events were lost or altered.
 */
async function isEarlierSeal({db}: Deps, file: string): Promise<boolean> {
  if ((await stat(file)).size > maxSealTextLength) return false
  const text = await readFile(file, 'utf8')
  const reference = text.lastIndexOf('mukda-seal') === 0 ? parseSealReference(text) : null
  return reference !== null && isKnownSeal(db, reference)
}

/** Whether `file` begins with the whole content of `prefixFile`, which must not be empty. */
async function startsWithFile(file: string, prefixFile: string): Promise<boolean> {
  const end = (await stat(prefixFile)).size - 1
  async function hashBeginning(path: string): Promise<string> {
    const hash = createHash('sha256')
    for await (const chunk of createReadStream(path, {end})) hash.update(chunk)
    return hash.digest('hex')
  }
  return (await hashBeginning(file)) === (await hashBeginning(prefixFile))
}

function report(found: TrailVerification, json?: boolean): ExitCode {
  const {events, problems, sealedEvents, sealedSince} = found
  printResult(json, found, () => [
    t('cli.verified', {events, problems: problems.length}),
    ...problems.map(
      ({event, problem, record}) => `  ${record ? `${record} ` : ''}${event}: ${t(`trail.problem.${problem}`)}`,
    ),
    ...[...found.late, ...found.sealedLate].map((event) => t('cli.late', {event})),
    ...(sealedSince ? [t('cli.sealedSince', {events: sealedEvents, since: sealedSince})] : []),
  ])
  return found.ok ? 0 : 1
}
