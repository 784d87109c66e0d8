import {accountCommand} from './account.ts'
import {backupCommand, restoreCommand} from './backup.ts'
import {checkCommand} from './check.ts'
import {clockCommand} from './clock.ts'
import type {Command} from './command.ts'
import {doctorCommand} from './doctor.ts'
import {exportCommand} from './export.ts'
import {forecastCommand} from './forecast.ts'
import {importCommand, seedCommand} from './import.ts'
import {keysCommand} from './keys.ts'
import {migrateCommand} from './migrate.ts'
import {rulesCommand} from './rules.ts'
import {tokenCommand} from './token.ts'
import {trailCommand} from './trail.ts'

/** All commands by their first word. */
export const commands: Record<string, Command> = {
  rules: rulesCommand,
  check: checkCommand,
  forecast: forecastCommand,
  import: importCommand,
  export: exportCommand,
  trail: trailCommand,
  seed: seedCommand,
  account: accountCommand,
  token: tokenCommand,
  migrate: migrateCommand,
  backup: backupCommand,
  restore: restoreCommand,
  keys: keysCommand,
  clock: clockCommand,
  doctor: doctorCommand,
}
