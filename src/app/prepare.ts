import {
  assertExampleKeysStayWithExample,
  assertKeysMatchDatabase,
  assertSchemaComplete,
  type Config,
  cliCommand,
  type Deps,
  findNewestEventId,
  isDiskFullError,
  listAppliedMigrations,
  type MigrationProgress,
  migrate,
  openDatabase,
  registerOrVerifyKeys,
  translator,
} from '#core'
import {type Keys, readKeys, systemClock} from '#lib'
import {type BackupProgressListener, backUpBeforeUpgrade, formatBackupProgress} from '#services/backup'
import type {Lang} from '#thai'

/**
 * Options for preparing the database. `confirmed: false` skips the encryption key check, for the command that adopts
 * new keys. If `keys` is omitted, they are read from the key file when needed.
 */
type Options = {lang?: Lang; confirmed?: boolean; makesCopy?: boolean; keys?: Keys}

/**
 * Brings the database schema up to date, and checks that it has the tables this version needs and that the keys are
 * those it was written with.
 * @throws Error with what to do
 */
export async function prepareDatabase(
  {config, db, keys}: Pick<Deps, 'config' | 'db' | 'keys'>,
  options: Options = {},
): Promise<void> {
  if (!config.demo) await assertExampleKeysStayWithExample(db, keys, config.secretFile)
  const owner = config.migrationDatabaseUrl ? openDatabase(config.migrationDatabaseUrl) : null
  await upgradeDatabase(config, owner ?? db, {...options, keys}).finally(() => owner?.destroy())
  await assertSchemaComplete(db)
  if (options.confirmed !== false) await registerOrVerifyKeys(db, keys, config.secretFile)
}

const print = (line: string) => void process.stderr.write(`${line}\n`)

export const createMigrationProgressPrinter = (lang: Lang): MigrationProgress => ({
  onWait: () => print(translator(lang)('upgrade.waiting')),
  onStep: (name, at, of) => print(translator(lang)('upgrade.step', {name, at, of})),
})

const progressIntervalMs = 2000

/** Prints the progress of a backup or restore on standard error every few seconds, so a short one prints nothing. */
export function createBackupProgressPrinter(lang: Lang): BackupProgressListener {
  let printedAt = performance.now()
  return (progress) => {
    if (performance.now() - printedAt < progressIntervalMs) return
    printedAt = performance.now()
    print(formatBackupProgress(progress, translator(lang)))
  }
}

/**
 * Backs up the data and runs the pending migrations, reporting progress on standard error.
 * @returns the names of the migrations that ran
 */
export async function upgradeDatabase(config: Config, db: Deps['db'], options: Options): Promise<string[]> {
  const {lang = 'en', confirmed = true, makesCopy = true} = options
  const t = translator(lang)
  const progress = createMigrationProgressPrinter(lang)
  let isNew = false
  let step = ''
  async function copy() {
    const keys = options.keys ?? readKeys(config.secretFile)
    if (confirmed) await assertKeysMatchDatabase(db, keys, config.secretFile)
    print(t('upgrade.copying'))
    const onProgress = createBackupProgressPrinter(lang)
    const file = await backUpBeforeUpgrade({config, db, keys, clock: systemClock()}, onProgress, lang)
    print(t('upgrade.copy', {file, guide: 'docs/operating/operating.md'}))
  }
  const done = await migrate(db, undefined, {
    ...progress,
    async before(steps) {
      isNew = (await listAppliedMigrations(db)).length === 0
      if (!config.demo) print(t(isNew ? 'upgrade.creating' : 'upgrade.begin', {steps}))
      if (isNew || config.demo || !makesCopy || !(await findNewestEventId(db))) return
      await copy().catch((cause: Error) => {
        const remedies = {setting: 'BACKUP_DIR', command: `${cliCommand} migrate --no-copy`}
        throw new Error(t('upgrade.noCopy', {why: cause.message, ...remedies}), {cause})
      })
    },
    onStep(name, at, of) {
      step = name
      if (!isNew) progress.onStep?.(name, at, of)
    },
  }).catch((cause: Error) => {
    if (isDiskFullError(cause)) throw new Error(t('upgrade.full'), {cause})
    throw step ? new Error(t('upgrade.failed', {step, why: cause.message}), {cause}) : cause
  })
  if (step && !isNew) print(t('upgrade.done'))
  return done
}
