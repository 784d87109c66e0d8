// An audit plan that was approved on paper is typed in afterwards, and may contain typing errors. This file lists the
// parts of such a plan that can be corrected, each with a link to its correction form.
import type {Translate} from '#core'
import type {SignatureHandler} from '#services/signatures'
import {listLongTermEditions, longTermPlanById} from '../planning/long-term-plan/long-term-audit-plan.store.ts'
import {longTermPlanPath} from '../planning/long-term-plan/long-term-audit-plan.ts'
import {listLongTermItems} from '../planning/long-term-plan/long-term-item.store.ts'
import {listAnnualPlanEditions, planById} from '../planning/plan/annual-audit-plan.store.ts'
import {planPath} from '../planning/plan/annual-audit-plan.ts'
import {listOmittedHighRisks, listPlanEditionItems} from '../planning/plan/plan-item.store.ts'
import {loadPlanningBasis} from '../planning/plan/planning-basis.store.ts'

function itemParts(path: string, items: {id: string; what: string; agencyName: string}[], t: Translate) {
  const links = (key: string, form: string) =>
    items.map(({id, what, agencyName}, at) => ({
      label: t(key, {number: at + 1, what, agency: agencyName}),
      href: `${path}/items/${id}/${form}`,
    }))
  return [
    ...links('auditPaper.part.item', 'edit'),
    {label: t('auditPaper.part.missingItem'), href: `${path}/items/new`},
    ...links('auditPaper.part.extraItem', 'removal'),
  ]
}

export const listCorrectablePlanParts: NonNullable<SignatureHandler['parts']> = async (db, {subjectId, partId}, t) => {
  const plan = await planById(db, subjectId)
  const [edition] = await listAnnualPlanEditions(db, [subjectId])
  if (!plan || edition?.id !== partId) return []
  const {unitId, fiscalYear: year} = plan
  const {highFrom} = await loadPlanningBasis(db, unitId, year)
  const leftOut = await listOmittedHighRisks(db, edition.id, {unitId, year, highFrom})
  const path = `${planPath(subjectId)}/correction`
  return [
    {label: t('audit.plan.foundation'), href: `${path}/foundation`},
    ...itemParts(path, await listPlanEditionItems(db, edition.id), t),
    ...leftOut.map(({id, name}) => ({label: t('auditPaper.part.omission', {name}), href: `${path}/omissions/${id}`})),
  ]
}

export const listLongTermPlanCorrectionLinks: NonNullable<SignatureHandler['parts']> = async (db, {subjectId}, t) => {
  const plan = await longTermPlanById(db, subjectId)
  if (!plan || (await listLongTermEditions(db, plan))[0]?.id !== subjectId) return []
  const path = `${longTermPlanPath(subjectId)}/correction`
  return [
    {label: t('auditPaper.part.strategy'), href: `${path}/edit`},
    ...itemParts(path, await listLongTermItems(db, subjectId), t),
  ]
}
