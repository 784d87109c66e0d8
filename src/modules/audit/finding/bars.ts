// What bars an auditor from judging whether a finding was put right, today or since the audit it comes from.

import {can, hasRole, type Reader, type Tx} from '#core'
import {forbidden} from '#lib'
import {successorOf} from '#modules/personnel'
import type {Day} from '#thai'
import {engagementById} from '../engagement/engagement.store.ts'
import {type Impairment, impairmentsOf} from '../team/impairment.store.ts'
import type {FindingTable} from './tables.ts'

type Of = Pick<FindingTable, 'engagementId' | 'agencyId' | 'unitId'>

/**
 * What bars this auditor with regard to the agency or the one it was merged into: a posting there within a year before
 * today or before the audit began, or an undisclosed impairment declared for the audit.
 */
export async function barsOf(db: Reader, finding: Of, officialId: string, today: Day): Promise<Impairment[]> {
  const engagement = finding.engagementId === null ? undefined : await engagementById(db, finding.engagementId)
  const successor = await successorOf(db, finding.agencyId)
  const of = {
    id: engagement?.id ?? '',
    unitId: finding.unitId,
    kind: engagement?.kind ?? 'follow-up',
  }
  const starts = [null, ...(engagement?.startedOn ? [engagement.startedOn] : [])]
  const found: Impairment[] = []
  for (const agencyId of [finding.agencyId, ...(successor ? [successor.id] : [])])
    for (const startedOn of starts)
      found.push(...(await impairmentsOf(db, {...of, agencyId, startedOn}, [officialId], today)))
  return found.filter(({bars}) => bars)
}

/**
 * An impaired auditor leaves a finding and its damage to his colleagues. The head of the unit goes on, since nobody
 * else may be there to do it. @throws Refusal forbidden
 */
export async function requireUnbarred(
  {db, actor, ability, today}: Pick<Tx, 'actor' | 'ability' | 'today'> & {db: Reader},
  finding: Of,
): Promise<void> {
  if (actor.officialId === null || !hasRole(actor, 'auditor') || can(ability, 'issue', 'Finding', finding)) return
  const [bar] = await barsOf(db, finding, actor.officialId, today)
  if (bar) throw forbidden('tort.problem.barred', {what: bar.what})
}
