import {userInfo} from 'node:os'
import {parseArgs} from 'node:util'
import {
  assertKeysMatchDatabase,
  type Caller,
  consoleActor,
  type Deps,
  ExampleKeysError,
  hasExampleKey,
  isRestoring,
  listAppliedMigrations,
  pendingMigrations,
  readConfig,
  translator,
} from '#core'
import {enableEarlyGarbageCollection, type Refusal} from '#lib'
import {refreshOfficeRuleChanges} from '#modules/compliance'
import {evaluateSystemClock, syncTrustedTime} from '#services/health'
import {isDay, type Lang} from '#thai'
import {startExampleClock} from '../demo-clock.ts'
import {createDeps} from '../deps.ts'
import {modules} from '../modules.ts'
import {prepareDatabase} from '../prepare.ts'
import {loadEnvironment} from '../start.ts'

/** A command's exit code: 0 for success, 1 if a problem was found, and 2 for incorrect usage. */
export type ExitCode = 0 | 1 | 2

/**
 * A CLI command. `usage` maps each syntax that can follow `npm run -s mukda --` to its description's message key under
 * `cli.does`.
 */
export type Command = {usage: Record<string, string>; run(args: string[]): Promise<ExitCode>}

/**
 * An error for incorrect usage, printed with the command's usage text and exit code 2. `key` is a message key under
 * `cli.wrong`.
 */
export class UsageError extends Error {
  constructor(key: string, values: Record<string, string> = {}) {
    super(t(`cli.wrong.${key}`, values))
  }
}

type Options = Record<string, {type: 'string' | 'boolean'}>

/** Parses options and positional arguments. An unknown option throws `UsageError`. `--json` is always allowed. */
export function readArgs<O extends Options>(args: string[], options: O) {
  try {
    return parseArgs({args, options: {...options, json: {type: 'boolean'}}, allowPositionals: true, strict: true})
  } catch (error) {
    // Extract the option from Node.js's English error message, such as "Unknown option '--all'".
    const [, option = ''] = /'(-[^' ]*)/.exec((error as Error).message) ?? []
    throw new UsageError('option', {option})
  }
}

/** Years from 2400 on are rejected as Buddhist Era years entered where a Gregorian year is expected. */
const minBuddhistYear = '2400'

/** Validates and returns the value of a date option such as `--as-of 2027-01-15`, or null if the option is absent. */
export function readDateOption(option: string, input: string | undefined): string | null {
  if (input === undefined) return null
  if (isDay(input) && input < minBuddhistYear) return input
  throw new UsageError('day', {option, given: input})
}

/**
 * Runs `act` with this installation's `Deps`, as the console actor, and closes the database afterwards.
 * @param onOldData runs instead of `act` if the database is from an earlier version of Mukda. The database is then not
 * upgraded.
 */
export async function withDeps<T>(
  act: (deps: Deps, caller: Caller) => Promise<T>,
  {confirmed = true, onOldData}: {confirmed?: boolean; onOldData?(deps: Deps): Promise<T>} = {},
): Promise<T> {
  enableEarlyGarbageCollection()
  const config = readConfig(loadEnvironment())
  const deps = createDeps({...config, logLevel: 'error'}, modules)
  try {
    if (hasExampleKey(deps.keys)) await startExampleClock(deps.db)
    if (onOldData && (await hasOldData(deps))) {
      await assertKeysMatchDatabase(deps.db, deps.keys, config.secretFile)
      printError(t('upgrade.unchanged'))
      await evaluateSystemClock(deps.db)
      return await onOldData(deps)
    }
    await prepareDatabase(deps, {confirmed, lang})
    await syncTrustedTime(deps)
    await refreshOfficeRuleChanges(deps)
    const actor = consoleActor(userInfo().username)
    return await act(deps, {actor, ability: await deps.abilityOf(actor), address: null, requestId: null})
  } finally {
    await deps.db.destroy()
  }
}

/** Like `withDeps`, for a command that brings an office's own data in, which the example's public keys cannot protect. */
export const withPrivateKeys: typeof withDeps = (act) =>
  withDeps((deps, caller) => {
    if (hasExampleKey(deps.keys)) throw new ExampleKeysError(deps.config.secretFile)
    return act(deps, caller)
  })

const hasOldData = async ({db}: Deps): Promise<boolean> =>
  (await pendingMigrations(db)).length > 0 && (await listAppliedMigrations(db)).length > 0 && !(await isRestoring(db))

/**
 * Runs `read` like `withDeps`, but does not migrate older data. For read-only commands that can handle any version's
 * data.
 */
export const withUnmigratedDeps = <T>(read: (deps: Deps) => Promise<T>): Promise<T> => withDeps(read, {onOldData: read})

/** Prints a command's result: one JSON document with `--json`, and otherwise human-readable lines. */
export function printResult(json: boolean | undefined, document: unknown, lines: () => string[]): void {
  const text = json ? JSON.stringify(document) : lines().join('\n')
  if (text) process.stdout.write(`${text}\n`)
}

export const printError = (line: string): void => void process.stderr.write(`${line}\n`)

/** The language of CLI output: Thai, or English if `MUKDA_LANG=en` is set in the environment or in `.env`. */
export const lang: Lang = loadEnvironment().MUKDA_LANG === 'en' ? 'en' : 'th'

export const t = translator(lang)

/** Formats a refusal as its message followed by one line per validation error. */
export const formatRefusalLines = (refusal: Refusal): string[] => [
  t(refusal.reason.key, refusal.reason.values),
  ...refusal.problems.map(({field, message}) => `  ${field}: ${t(message.key, message.values)}`),
]
