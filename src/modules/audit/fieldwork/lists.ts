import type {List} from '#services/lists'
import {ledgerList} from '../analytics/ledger/ledger.list.ts'
import {engagementList} from './engagement/engagement.list.ts'
import {workingPaperList} from './paper/working-paper.list.ts'
import {procedureLibraryList} from './programme/library.list.ts'
import {documentRequestList} from './request/document-request.list.ts'
import {auditorDaysList} from './team/auditor-days.list.ts'
import {auditorRelativeList} from './team/auditor-kin.list.ts'

export const fieldworkLists: List[] = [
  engagementList,
  auditorDaysList,
  documentRequestList,
  workingPaperList,
  ledgerList,
  procedureLibraryList,
  auditorRelativeList,
]
