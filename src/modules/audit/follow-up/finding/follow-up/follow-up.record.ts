import {canSome, type RecordKind} from '#core'
import {agencyFindingPath} from '../../auditee/notice.ts'
import {responseFileDraftEvents} from '../answer/answer.drafts.store.ts'
import {selectReadableResponseIds} from '../answer/answer.store.ts'
import {responseFilesSubject} from '../answer/answer.ts'
import {selectInspectableEditionIds} from '../edition/edition.store.ts'
import {findingEditionPath, findingEditionSubject} from '../edition/edition.ts'
import {findings} from '../finding.store.ts'
import {selectVisibleExternalReplyIds} from '../others/others.store.ts'
import {externalReplyFileSubject} from '../others/others.ts'
import {selectFindingIdsUserMayRespondTo, selectPermittedFollowUpIds} from './follow-up.store.ts'
import {agencyFindingSubject, progressReportFilesSubject, verificationFilesSubject} from './follow-up.ts'

/**
 * The record types of the follow-up, and who may read each. An agency's progress files are open to the agency and the
 * auditors, verification files only to the audit unit, and the agency's internal events only to the agency.
 */
export const followUpRecords: Record<string, RecordKind> = {
  [agencyFindingSubject]: {
    label: 'followUp.record.finding',
    readable: (db, ability) =>
      canSome(ability, 'answer', 'Finding') ? selectFindingIdsUserMayRespondTo(db, ability) : null,
    href: agencyFindingPath,
    names: findings.names,
  },
  [findingEditionSubject]: {
    label: 'edition.one',
    readable: (db, ability) =>
      canSome(ability, 'inspect', 'Finding') ? selectInspectableEditionIds(db, ability) : null,
    href: findingEditionPath,
  },
  [responseFilesSubject]: {
    label: 'answer.files',
    readable: (db, ability) => (canSome(ability, 'read', 'Finding') ? selectReadableResponseIds(db, ability) : null),
    draftEvents: responseFileDraftEvents,
    confidential: true,
  },
  [progressReportFilesSubject]: {
    label: 'followUp.record.agency',
    readable: (db, ability) =>
      canSome(ability, 'read', 'Finding')
        ? selectPermittedFollowUpIds(db, ability, 'read', ['progress', 'extension-asked'])
        : null,
    confidential: true,
  },
  [externalReplyFileSubject]: {
    label: 'others.reply.record',
    readable: (db, ability) =>
      canSome(ability, 'inspect', 'Finding') ? selectVisibleExternalReplyIds(db, ability) : null,
  },
  [verificationFilesSubject]: {
    label: 'followUp.record.auditor',
    readable: (db, ability) =>
      canSome(ability, 'inspect', 'Finding') ? selectPermittedFollowUpIds(db, ability, 'inspect', null) : null,
    confidential: true,
  },
}
