import {account} from './account.ts'
import {backup, restore} from './backup.ts'
import {check} from './check.ts'
import {clock} from './clock.ts'
import type {Command} from './command.ts'
import {doctor} from './doctor.ts'
import {exportCommand} from './export.ts'
import {forecast} from './forecast.ts'
import {importCommand, seed} from './import.ts'
import {keys} from './keys.ts'
import {migrate} from './migrate.ts'
import {rules} from './rules.ts'
import {token} from './token.ts'
import {trail} from './trail.ts'

/** All commands by their first word. */
export const commands: Record<string, Command> = {
  rules,
  check,
  forecast,
  import: importCommand,
  export: exportCommand,
  trail,
  seed,
  account,
  token,
  migrate,
  backup,
  restore,
  keys,
  clock,
  doctor,
}
