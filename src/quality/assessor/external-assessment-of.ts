import {type Action, can} from '../../platform/access/ability.ts'
import type {Ctx} from '../../platform/http/context.ts'
import {idPattern} from '../../platform/ids.ts'
import {forbidden, notFound} from '../../platform/refusal.ts'
import type {Parts} from '../../platform/slice.ts'
import {assessments} from '../assessment/assessment.store.ts'
import {assessmentSubject, selfKind} from '../assessment/assessment.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'

/**
 * The external assessment at this address. A self-assessment has neither assessors nor a sample. @throws Refusal
 * not-found; forbidden
 */
export async function externalAssessmentOf(
  ctx: Ctx,
  parts: Parts,
  action?: Action<'QualityAssessment'>,
): Promise<QualityAssessmentTable> {
  const {id = ''} = ctx.params
  const {ability} = ctx.state.caller
  const row = idPattern.test(id) ? await assessments.one(parts.db, ability, id) : undefined
  if (!row || row.kind === selfKind) throw notFound()
  if (action && !can(ability, action, assessmentSubject, row)) throw forbidden()
  return row
}
