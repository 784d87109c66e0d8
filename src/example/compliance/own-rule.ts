import type {Deps} from '#core'
import type {RuleFile} from '#core/rules'
import {ruleOf} from '#core/rules/engine'
import {provinceUnit} from '#modules/compliance'
import {paths} from '#modules/compliance/addresses.ts'
import {shippedCatalogue} from '#modules/compliance/catalogue.ts'
import {draftChange} from '#modules/compliance/change/change.actions.ts'
import {workOutImpact} from '#modules/compliance/change/impact.actions.ts'
import {fromPattern} from '#modules/compliance/change/patterns.ts'
import {addDays, addYears} from '#thai'
import {actingOn} from '../acting.ts'

/** A goal that the chief auditor is trying out. It is only a draft, so it changes no result. */
export async function draftOwnRule(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const fromDay = addYears(today, -1)
  const {subject} = ruleOf(shippedCatalogue(deps), 'internal-auditors/finding-five-parts')
  const examples = [
    {key: 'met', day: today, laterDay: addDays(today, 3)},
    {key: 'breached', day: today, laterDay: addDays(today, 20)},
  ]
  const choices = {fact: 'respondedOn', since: 'issuedOn', limit: 7, only: null, fromDay}
  const {cases, ...meaning} = fromPattern('within', subject, {...choices, examples})
  const file: RuleFile = {
    id: 'internal-auditors/office-quick-response',
    subject: subject.name,
    title: {th: 'หน่วยรับตรวจชี้แจงข้อตรวจพบภายใน 7 วัน', en: 'Findings answered within 7 days'},
    severity: 'low',
    citation: {
      instrument: 'เป้าหมายของหน่วยตรวจสอบภายในจังหวัด',
      clause: null,
      certainty: 'practice',
      fact: 'office',
      reviewBy: addYears(today, 1),
    },
    remedy: {th: 'ติดตามคำชี้แจงจากหน่วยรับตรวจ', en: 'Ask the agency for its answer.'},
    ...meaning,
  }
  const unitId = (await provinceUnit(deps.db)) ?? ''
  const typed = {path: paths.change(`new/${subject.name}/within`), values: {...choices, title: file.title.th}}
  const id = await actingOn(deps, today)('chief-auditor', (tx) =>
    draftChange(tx, deps, {
      unitId,
      keeper: 'chief-auditor',
      ruleId: file.id,
      edit: {kind: 'add', file, cases},
      fromDay,
      reason: '',
      typed,
    }),
  )
  await workOutImpact(deps, id)
}
