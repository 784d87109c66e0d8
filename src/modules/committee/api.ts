import type {Operation} from '#services/api'
import {listCommittees} from './committee/committee.api.ts'
import {correctionOperations} from './correction/correction.api.ts'
import {importOperations} from './imports.api.ts'
import {meetingOperations} from './meeting/meeting.api.ts'
import {downloadPack} from './pack/pack.api.ts'
import {resolutionOperations} from './register/register.api.ts'

export const operations: Operation[] = [
  listCommittees,
  ...meetingOperations,
  ...correctionOperations,
  downloadPack,
  ...resolutionOperations,
  ...importOperations,
]
