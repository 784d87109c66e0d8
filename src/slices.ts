import {audit} from './audit/index.ts'
import {committee} from './committee/index.ts'
import {compliance} from './compliance/index.ts'
import {control} from './control/index.ts'
import {damrongtham} from './damrongtham/index.ts'
import {development} from './development/index.ts'
import {duties} from './duties/index.ts'
import {home} from './home.ts'
import {integrity} from './integrity/index.ts'
import {performance} from './performance/index.ts'
import {personnel} from './personnel/index.ts'
import {api} from './platform/api/index.ts'
import {backup} from './platform/backup/index.ts'
import {calendar} from './platform/calendar/index.ts'
import {decision} from './platform/decision/index.ts'
import {dispatch} from './platform/dispatch/index.ts'
import {documents} from './platform/documents/index.ts'
import {exports} from './platform/exports/index.ts'
import {factor} from './platform/factor/index.ts'
import {files} from './platform/files/index.ts'
import {health} from './platform/health/index.ts'
import {identity} from './platform/identity/index.ts'
import {jobs} from './platform/jobs/index.ts'
import {mail} from './platform/mail/index.ts'
import {mandates} from './platform/mandate/index.ts'
import {monday} from './platform/monday/index.ts'
import {notice} from './platform/notice/index.ts'
import {registers} from './platform/register/index.ts'
import {search} from './platform/search/index.ts'
import {settings} from './platform/settings/index.ts'
import {signOn} from './platform/sign-on/index.ts'
import type {Slice} from './platform/slice.ts'
import {tables} from './platform/table/index.ts'
import {trail} from './platform/trail/index.ts'
import {privacy} from './privacy/index.ts'
import {retention} from './privacy/retention/index.ts'
import {traffic} from './privacy/traffic/index.ts'
import {quality} from './quality/index.ts'

/** All slices, lower ones first: a department may use only those before it. */
export const slices: Slice[] = [
  home,
  identity,
  signOn,
  factor,
  mandates,
  decision,
  documents,
  dispatch,
  monday,
  registers,
  jobs,
  mail,
  files,
  exports,
  tables,
  settings,
  trail,
  health,
  notice,
  backup,
  api,
  calendar,
  personnel,
  compliance,
  audit,
  quality,
  committee,
  performance,
  integrity,
  damrongtham,
  duties,
  development,
  control,
  privacy,
  retention,
  traffic,
  search,
]
