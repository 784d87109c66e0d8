// A user who may read an approval request may also read its audit events, and any of its scans that reveal nothing
// hidden from that user.

import {canSome, type RecordKind, recordKinds} from '#core'
import {decisionById, loadDecisionTitles, selectReadableDecisionIds} from './decision.store.ts'
import {decisionPath} from './decision.ts'
import {areRequestScansHidden, isSecretRequest, mustEncryptRequestScans} from './secret-request.ts'

export const approvalRecordKinds: Record<string, RecordKind> = {
  Decision: {
    label: 'decision.record',
    table: 'decision',
    readable: (db, ability) => (canSome(ability, 'author', 'Decision') ? selectReadableDecisionIds(db, ability) : null),
    href: decisionPath,
    names: loadDecisionTitles,
    confidential: true,
    hidesFiles: areRequestScansHidden,
    async isSecret(deps, id) {
      const decision = await decisionById(deps.db, id)
      return decision !== undefined && isSecretRequest(deps, decision)
    },
    mustEncryptFiles: mustEncryptRequestScans,
    async isBarred(deps, ability, id) {
      const about = await decisionById(deps.db, id)
      return Boolean(about && (await recordKinds(deps).get(about.subject)?.isBarred?.(deps, ability, about.subjectId)))
    },
    async concernsPerson(deps, person, id) {
      const about = await decisionById(deps.db, id)
      if (!about) return null
      return (await recordKinds(deps).get(about.subject)?.concernsPerson?.(deps, person, about.subjectId)) ?? null
    },
  },
}
