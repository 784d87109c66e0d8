import {can, canSome, type Deps} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {serveList} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, formGroup, type Routes, withdrawalForm} from '#web'
import {buildAppraisalCrumbs} from '../appraisal/appraisal.page.ts'
import {listAppraisalSegments} from '../appraisal/appraisal.store.ts'
import {appraisalFormPath, appraisalSegmentPath, appraisalSubject} from '../appraisal/appraisal.ts'
import {loadRequestedAppraisal} from '../appraisal/appraisal-form.routes.ts'
import {toNamedSelectOptions, translateFormTexts} from '../forms.ts'
import {listAppraisableUnits} from '../round/round.store.ts'
import {appraisalsCrumb} from '../round/round.ts'
import {
  appraisalSegmentAssessorFields,
  assignAssessor,
  assignUnitAssessor,
  endUnitAssessor,
  endUnitAssessorFields,
  unitAssessorFields,
  unitAssessorWithdrawal,
} from './assessor.actions.ts'
import {unitAssessorList} from './unit-assessor.list.ts'
import {listUnitAssessors} from './unit-assessor.store.ts'
import {unitAssessorSubject, unitAssessorsPath} from './unit-assessor.ts'

/** Registers the pages on which HR assigns appraisers where the personnel register provides none. */
export function unitAssessorRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, unitAssessorList)
  const form = formGroup(router, deps, {
    messages: 'unitAssessor',
    keyOf: (name) => `unitAssessor.${name}`,
    above: (_, t) => [appraisalsCrumb(t), {label: t('unitAssessor.many'), href: unitAssessorsPath}],
  })
  form('name', {
    path: `${unitAssessorsPath}/new`,
    postTo: unitAssessorsPath,
    load: requireEditorAbility,
    fields: unitAssessorFields,
    widgets: async (ability) => ({
      unitId: {options: toNamedSelectOptions(await listAppraisableUnits(deps.db, ability))},
    }),
    values: () => ({fromDay: deps.clock.today()}),
    run: (tx, _, input) => assignUnitAssessor(tx, input),
    flash: 'unitAssessor.said.named',
  })
  async function assignmentOf(ctx: Ctx) {
    return orNotFound(
      (await listUnitAssessors(deps.db, requireEditorAbility(ctx))).find(({id}) => id === ctx.params.id),
    )
  }
  form('withdrawal', {
    path: `${unitAssessorsPath}/:id/withdrawal`,
    load: assignmentOf,
    ...withdrawalForm(deps, unitAssessorWithdrawal),
    lead: (row) => ({name: fullName(row), unit: row.unitName}),
  })
  form('end', {
    path: `${unitAssessorsPath}/:id/end`,
    load: assignmentOf,
    fields: endUnitAssessorFields,
    values: () => ({toDay: deps.clock.today()}),
    lead: (row) => ({name: fullName(row), unit: row.unitName}),
    run: (tx, {id}, input) => endUnitAssessor(tx, id, input),
    flash: 'unitAssessor.said.ended',
  })
  form('assign', {
    path: `${appraisalSegmentPath({appraisalId: ':id', id: ':share'})}/assessor`,
    async load(ctx: Ctx) {
      const row = await loadRequestedAppraisal(ctx, deps)
      if (!can(ctx.state.caller.ability, 'edit', appraisalSubject, row)) throw forbidden()
      const share = (await listAppraisalSegments(deps.db, row.id)).find(({id}) => id === ctx.params.share)
      if (!share) throw notFound()
      return {...row, share}
    },
    fields: appraisalSegmentAssessorFields,
    version: ({share}) => share.version,
    page: ({share, ...row}, t) => ({
      ...translateFormTexts('appraisal.assign', t, {name: fullName(row), from: share.startsOn, to: share.endsOn}),
      above: [...buildAppraisalCrumbs(row, {t}), {label: fullName(row), href: appraisalFormPath(row.id)}],
      back: appraisalFormPath(row.id),
    }),
    run: (tx, {id, share}, input, {version}) =>
      assignAssessor(tx, {appraisalId: id, shareId: share.id}, {...input, version}),
    redirect: (_, {id}) => appraisalFormPath(id),
    flash: 'unitAssessor.said.assigned',
  })
}

function requireEditorAbility({state: {caller}}: Ctx) {
  if (!canSome(caller.ability, 'edit', unitAssessorSubject)) throw forbidden()
  return caller.ability
}
