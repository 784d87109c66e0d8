import {type FileHandle, open, readFile, rename, rm, stat} from 'node:fs/promises'
import {decodeText} from '#lib/sheets'
import {leafText, longestSealText, readSeal, sealText, sealTrail, type Verification, verifyTrail} from '#services/seals'
import {answer, type Command, type Exit, readArgs, t, WrongUse, withDeps, withoutUpgrade} from './command.ts'

export const trail: Command = {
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
    if (!file || (verb !== 'seal' && verb !== 'export')) throw new WrongUse('incomplete', {command: 'trail'})
    if (rest.length > 0) throw new WrongUse('tooMany', {said: rest.join(' ')})
    return (verb === 'seal' ? seal : exportTrail)(file, values.json)
  },
}

async function verify(args: string[]): Promise<Exit> {
  const {values, positionals} = readArgs(args, {against: {type: 'string'}})
  // a seal named without `--against` would seem to have been checked
  if (positionals.length > 0) throw new WrongUse('tooMany', {said: positionals.join(' ')})
  const options = values.against === undefined ? {} : {against: await sealIn(values.against)}
  return report(await withoutUpgrade((deps) => verifyTrail(deps, {...options, modules: deps.modules})), values.json)
}

async function sealIn(file: string) {
  const text = await stat(file)
    .then(({size}) => (size > 3 * longestSealText ? '' : readFile(file).then((bytes) => decodeText(bytes))))
    .catch(() => null)
  if (text === null) throw new WrongUse('noFile', {file})
  const reference = readSeal(text)
  if (!reference) throw new WrongUse('noSeal', {file})
  return reference
}

async function seal(file: string, json?: boolean): Promise<Exit> {
  const {number, events, root, sealedAt, since} = await writeWhole(file, async (out) => {
    const newest = await withDeps(sealTrail)
    await out.appendFile(sealText(newest))
    return newest
  })
  answer(json, {events, root, sealedAt, number, sealedSince: since}, () => [t('cli.sealed', {number, events, file})])
  return 0
}

async function exportTrail(file: string, json?: boolean): Promise<Exit> {
  const found = await writeWhole(file, (out) =>
    withDeps(async (deps) => {
      await sealTrail(deps)
      return verifyTrail(deps, {
        onSeal: (each, leaves) => out.appendFile([...leaves.map(leafText), sealText(each)].join('\n')),
      })
    }),
  )
  return report(found, json)
}

/** An earlier file of this name may be somebody's evidence, so it stays until the new one is whole. */
async function writeWhole<T>(file: string, write: (out: FileHandle) => Promise<T>): Promise<T> {
  const unfinished = `${file}.unfinished`
  const refuse = () => Promise.reject(new WrongUse('unwritable', {file}))
  const out = await open(unfinished, 'w').catch(refuse)
  try {
    const result = await write(out).finally(() => out.close())
    await rename(unfinished, file).catch(refuse)
    return result
  } finally {
    await rm(unfinished, {force: true})
  }
}

function report(found: Verification, json?: boolean): Exit {
  const {events, problems, sealedEvents, sealedSince} = found
  answer(json, found, () => [
    t('cli.verified', {events, problems: problems.length}),
    ...problems.map(
      ({event, problem, record}) => `  ${record ? `${record} ` : ''}${event}: ${t(`trail.problem.${problem}`)}`,
    ),
    ...[...found.late, ...found.sealedLate].map((event) => t('cli.late', {event})),
    ...(sealedSince ? [t('cli.sealedSince', {events: sealedEvents, since: sealedSince})] : []),
  ])
  return found.ok ? 0 : 1
}
