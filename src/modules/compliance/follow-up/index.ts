// The follow-up of compliance results: a result can be assigned, explained, corrected, given an exception, or turned
// into an audit finding.
import type {Listener, RecordKind} from '#core'
import {compliancePaths} from '../addresses.ts'
import {moveFollowUpsAfterMerge} from './cleanup.store.ts'
import {
  buildOwnExceptionRequestsCondition,
  followUpById,
  selectFollowUpResults,
  selectReadableExceptionIds,
  selectReadableFollowUpIds,
} from './follow-up.store.ts'
import {exceptionSubject, followUpSubject} from './follow-up.ts'
import {isEvidenceHidden, isSecretResult} from './record.store.ts'

export {deleteResultFollowUps} from './cleanup.store.ts'
export {
  findingFromResultsPath,
  linkResultsToFinding,
  loadBreachesForNewFinding,
  maxBreachesPerFinding,
} from './finding.store.ts'
export {updateFollowUpOccurrenceKeys} from './rekey.ts'

export const resultFollowUpRecordKinds: Record<string, RecordKind> = {
  [followUpSubject]: {
    label: 'resultFollowUp.one',
    messages: 'resultFollowUp',
    href: compliancePaths.result,
    confidential: true,
    readable: selectReadableFollowUpIds,
    names: async (db, ids) =>
      new Map((await selectFollowUpResults(db, ids).execute()).map((row) => [row.followUpId, row.label])),
    abilities({actor, allow, has, units, provinces}) {
      const leaders = ['governor', 'deputy-governor', 'head-of-office'] as const
      allow('list', followUpSubject, {provinceId: {$in: provinces(...leaders, 'chief-auditor', 'auditor')}})
      if (has(...leaders)) allow('edit', followUpSubject)
      if (has('governor')) allow('read', 'Reading', {subject: followUpSubject})
      for (const keeper of new Set(actor.grants.map(({role}) => role)))
        allow(['edit', 'inherit'], followUpSubject, {keeper, unitId: {$in: units(keeper)}})
    },
    async isSecret(deps, id) {
      const followUp = await followUpById(deps.db, id)
      return !followUp || isSecretResult(deps, followUp)
    },
    hidesFiles: isEvidenceHidden,
    // Auditors can normally see all entries that were recorded late. For a secret follow-up, hide those entries from
    // anyone who may not read the follow-up itself. Such a user could be the accused.
    isBarred: async () => true,
  },
  // Registers rule exceptions as a record type, so that the approval request for an exception can link to the
  // compliance result and its evidence.
  [exceptionSubject]: {
    label: 'resultFollowUp.exception',
    href: compliancePaths.result,
    readable: selectReadableExceptionIds,
    ownRequests: buildOwnExceptionRequestsCondition,
  },
}

export const followUpMergeListener: Listener = {hears: ['FormerFile'], listen: moveFollowUpsAfterMerge}
