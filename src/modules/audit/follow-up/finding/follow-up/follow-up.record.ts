import {canSome, type RecordKind} from '#core'
import {agencyFindingPath} from '../../auditee/notice.ts'
import {readableAnswerIds} from '../answer/answer.store.ts'
import {responseFilesSubject} from '../answer/answer.ts'
import {inspectedEditionIds} from '../edition/edition.store.ts'
import {findingEditionPath, findingEditionSubject} from '../edition/edition.ts'
import {findings} from '../finding.store.ts'
import {visibleSourceReplyIds} from '../others/others.store.ts'
import {sourceReplyFileSubject} from '../others/others.ts'
import {answerableFindingIds, followUpIds} from './follow-up.store.ts'
import {agencyFindingSubject, progressFilesSubject, verificationFilesSubject} from './follow-up.ts'

/**
 * The record types of the follow-up, and who may read each. An agency's progress files are open to the agency and the
 * auditors, verification files only to the audit unit, and the agency's internal events only to the agency.
 */
export const followUpRecords: Record<string, RecordKind> = {
  [agencyFindingSubject]: {
    label: 'followUp.record.finding',
    readable: (db, ability) => (canSome(ability, 'answer', 'Finding') ? answerableFindingIds(db, ability) : null),
    href: agencyFindingPath,
    names: findings.names,
  },
  [findingEditionSubject]: {
    label: 'edition.one',
    readable: (db, ability) => (canSome(ability, 'inspect', 'Finding') ? inspectedEditionIds(db, ability) : null),
    href: findingEditionPath,
  },
  [responseFilesSubject]: {
    label: 'answer.files',
    readable: (db, ability) => (canSome(ability, 'read', 'Finding') ? readableAnswerIds(db, ability) : null),
    confidential: true,
  },
  [progressFilesSubject]: {
    label: 'followUp.record.agency',
    readable: (db, ability) =>
      canSome(ability, 'read', 'Finding') ? followUpIds(db, ability, 'read', ['progress', 'extension-asked']) : null,
    confidential: true,
  },
  [sourceReplyFileSubject]: {
    label: 'others.reply.record',
    readable: (db, ability) => (canSome(ability, 'inspect', 'Finding') ? visibleSourceReplyIds(db, ability) : null),
  },
  [verificationFilesSubject]: {
    label: 'followUp.record.auditor',
    readable: (db, ability) =>
      canSome(ability, 'inspect', 'Finding') ? followUpIds(db, ability, 'inspect', null) : null,
    confidential: true,
  },
}
