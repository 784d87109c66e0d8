import type {Module} from '#core'
import {audit} from '#modules/audit'
import {committee} from '#modules/committee'
import {compliance} from '#modules/compliance'
import {control} from '#modules/control'
import {damrongtham} from '#modules/damrongtham'
import {development} from '#modules/development'
import {duties} from '#modules/duties'
import {integrity} from '#modules/integrity'
import {performance} from '#modules/performance'
import {personnel} from '#modules/personnel'
import {privacy, retention, traffic} from '#modules/privacy'
import {quality} from '#modules/quality'
import {salary} from '#modules/salary'
import {accounts, mfa, signOn} from '#services/accounts'
import {alerts} from '#services/alerts'
import {api} from '#services/api'
import {approvals} from '#services/approvals'
import {backup} from '#services/backup'
import {briefing} from '#services/briefing'
import {bulkActions} from '#services/bulk-actions'
import {calendar} from '#services/calendar'
import {dispatch} from '#services/dispatch'
import {documents} from '#services/documents'
import {exports} from '#services/exports'
import {files} from '#services/files'
import {health} from '#services/health'
import {help} from '#services/help'
import {history} from '#services/history'
import {imports} from '#services/imports'
import {invariants} from '#services/invariants'
import {jobs} from '#services/jobs'
import {lateEntries} from '#services/late-entries'
import {mail} from '#services/mail'
import {mandates} from '#services/mandates'
import {notifications} from '#services/notifications'
import {proposedTexts} from '#services/proposed-texts'
import {registers} from '#services/registers'
import {reminders} from '#services/reminders'
import {reports} from '#services/reports'
import {seals} from '#services/seals'
import {search} from '#services/search'
import {settings} from '#services/settings'
import {signatures} from '#services/signatures'
import {home} from './home.ts'
import {newYear} from './new-year/index.ts'
import {officeSetupModule} from './office-start/index.ts'
import {tours} from './tours.ts'

const searchPages: Module = {
  name: 'search-pages',
  searchPages: async () => (await import('./search-pages.ts')).pages,
}

/** All modules in dependency order: a module may use only those listed before it. */
export const modules: Module[] = [
  home,
  accounts,
  signOn,
  mfa,
  mandates,
  approvals,
  documents,
  dispatch,
  briefing,
  registers,
  jobs,
  mail,
  files,
  alerts,
  lateEntries,
  invariants,
  proposedTexts,
  signatures,
  exports,
  bulkActions,
  imports,
  settings,
  seals,
  history,
  health,
  notifications,
  reminders,
  backup,
  api,
  calendar,
  personnel,
  compliance,
  audit,
  quality,
  committee,
  performance,
  salary,
  integrity,
  damrongtham,
  duties,
  development,
  control,
  privacy,
  retention,
  traffic,
  help,
  search,
  searchPages,
  reports,
  officeSetupModule,
  newYear,
  tours,
]
