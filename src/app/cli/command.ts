import {userInfo} from 'node:os'
import {parseArgs} from 'node:util'
import {
  type Caller,
  compareKeys,
  console as consoleActor,
  type Deps,
  isRestoring,
  pendingMigrations,
  readConfig,
  seenMigrations,
  translator,
} from '#core'
import {type Refusal, useLittleMemory} from '#lib'
import {refreshOfficeLaw} from '#modules/compliance'
import {followClock, judgeClock} from '#services/health'
import {isDay, type Lang} from '#thai'
import {createDeps} from '../deps.ts'
import {modules} from '../modules.ts'
import {prepare} from '../prepare.ts'
import {loadEnvironment} from '../start.ts'

/** Exit status: 0 done, 1 the check found something wrong, 2 wrong use. */
export type Exit = 0 | 1 | 2

/**
 * A command of the command line. `usage` holds each way to write it after `npm run -s mukda --`, with the message under
 * `cli.does` that says what it does.
 */
export type Command = {usage: Record<string, string>; run(args: string[]): Promise<Exit>}

/** Wrong use: reported with the command's usage, exit status 2. `key` is a message under `cli.wrong`. */
export class WrongUse extends Error {
  constructor(key: string, values: Record<string, string> = {}) {
    super(t(`cli.wrong.${key}`, values))
  }
}

type Options = Record<string, {type: 'string' | 'boolean'}>

/** Parses options and positional arguments; anything unknown is wrong use. `--json` is always allowed. */
export function readArgs<O extends Options>(args: string[], options: O) {
  try {
    return parseArgs({args, options: {...options, json: {type: 'boolean'}}, allowPositionals: true, strict: true})
  } catch (error) {
    // Node.js names the option in an English sentence: "Unknown option '--all'"
    const [, option = ''] = /'(-[^' ]*)/.exec((error as Error).message) ?? []
    throw new WrongUse('option', {option})
  }
}

/** A year from 2400 on is one of the Buddhist Era, typed where a Gregorian year belongs. */
const lastYear = '2400'

/** A day given as `--as-of 2027-01-15`. */
export function readDay(option: string, input: string | undefined): string | null {
  if (input === undefined) return null
  if (isDay(input) && input < lastYear) return input
  throw new WrongUse('day', {option, given: input})
}

/**
 * Runs `act` with this installation's `Deps`, as the console actor, and closes the database afterwards.
 * @param onOldData runs instead on the data of an earlier version, which is then not upgraded
 */
export async function withDeps<T>(
  act: (deps: Deps, caller: Caller) => Promise<T>,
  {confirmed = true, onOldData}: {confirmed?: boolean; onOldData?(deps: Deps): Promise<T>} = {},
): Promise<T> {
  useLittleMemory()
  const config = readConfig(loadEnvironment())
  const deps = createDeps({...config, logLevel: 'error'}, modules)
  try {
    if (onOldData && (await hasOldData(deps))) {
      await compareKeys(deps.db, deps.keys, config.secretFile)
      printError(t('upgrade.unchanged'))
      await judgeClock(deps.db)
      return await onOldData(deps)
    }
    await prepare(deps, {confirmed, lang})
    await followClock(deps)
    await refreshOfficeLaw(deps)
    const actor = consoleActor(userInfo().username)
    return await act(deps, {actor, ability: await deps.abilityOf(actor), address: null, requestId: null})
  } finally {
    await deps.db.destroy()
  }
}

const hasOldData = async ({db}: Deps): Promise<boolean> =>
  (await pendingMigrations(db)).length > 0 && (await seenMigrations(db)).length > 0 && !(await isRestoring(db))

/** For a command that only reads, and can read the data of any version. */
export const withoutUpgrade = <T>(read: (deps: Deps) => Promise<T>): Promise<T> => withDeps(read, {onOldData: read})

/** Prints the answer: one JSON document with `--json`, otherwise lines for people. */
export function answer(json: boolean | undefined, document: unknown, lines: () => string[]): void {
  const text = json ? JSON.stringify(document) : lines().join('\n')
  if (text) process.stdout.write(`${text}\n`)
}

export const printError = (line: string): void => void process.stderr.write(`${line}\n`)

/** The command line answers in Thai, or in English with `MUKDA_LANG=en` in the environment or in `.env`. */
export const lang: Lang = loadEnvironment().MUKDA_LANG === 'en' ? 'en' : 'th'

export const t = translator(lang)

/** A refusal in words, with each of its problems on a line. */
export const refusalLines = (refusal: Refusal): string[] => [
  t(refusal.reason.key, refusal.reason.values),
  ...refusal.problems.map(({field, message}) => `  ${field}: ${t(message.key, message.values)}`),
]
