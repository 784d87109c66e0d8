import {can, canSome, type Deps} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {listRoutes} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, formGroup, type PageReader, pageHead, type Routes, readerOf, withdrawalForm} from '#web'
import {crumbsOf} from '../appraisal/appraisal.page.ts'
import {sharesOfForm} from '../appraisal/appraisal.store.ts'
import {appraisalSubject, formPath, sharePath} from '../appraisal/appraisal.ts'
import {formOf} from '../appraisal/appraisal-form.routes.ts'
import {optionsByName, textsOf} from '../forms.ts'
import {unitsToAppraise} from '../round/round.store.ts'
import {appraisalsCrumb} from '../round/round.ts'
import {
  assessorWithdrawal,
  assignAssessor,
  assignmentFields,
  endAssessor,
  endFields,
  nameUnitAssessor,
  unitAssessorFields,
} from './assessor.actions.ts'
import {assessorsNamed} from './unit-assessor.store.ts'
import {assessorsPath, unitAssessorSubject} from './unit-assessor.ts'

type Named = Awaited<ReturnType<typeof assessorsNamed>>[number]

/** `/appraisal/assessors`: the units for which HR has named an assessor. */
function assessorsPage(rows: readonly Named[], reader: PageReader) {
  const {t, today} = reader
  const add = `${assessorsPath}/new`
  return {
    ...pageHead(t('unitAssessor.many'), appraisalsCrumb(t)),
    lead: t('unitAssessor.lead'),
    add,
    items: rows.map((row) => ({
      id: row.id,
      unit: row.unitName,
      name: fullName(row),
      fromDay: row.fromDay,
      toDay: row.toDay,
      reason: row.reason,
      withdraw: `${assessorsPath}/${row.id}/withdrawal`,
      end: row.toDay === null || row.toDay >= today ? `${assessorsPath}/${row.id}/end` : null,
    })),
    next: null,
    total: rows.length,
    empty: {why: t('unitAssessor.none'), todo: null, action: null},
  }
}

/** Registers the pages on which HR assigns appraisers where the personnel register provides none. */
export function assessorRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: assessorsPath,
    view: 'performance/assessor/index',
    async page(ctx) {
      const rows = await assessorsNamed(deps.db, editorAbility(ctx))
      return assessorsPage(rows, readerOf(ctx, deps))
    },
  })
  const form = formGroup(router, deps, {
    messages: 'unitAssessor',
    keyOf: (name) => `unitAssessor.${name}`,
    above: (_, t) => [appraisalsCrumb(t), {label: t('unitAssessor.many'), href: assessorsPath}],
  })
  form('name', {
    path: `${assessorsPath}/new`,
    postTo: assessorsPath,
    load: editorAbility,
    fields: unitAssessorFields,
    widgets: async (ability) => ({unitId: {options: optionsByName(await unitsToAppraise(deps.db, ability))}}),
    values: () => ({fromDay: deps.clock.today()}),
    run: (tx, _, input) => nameUnitAssessor(tx, input),
    flash: 'unitAssessor.said.named',
  })
  async function assignmentOf(ctx: Ctx) {
    return orNotFound((await assessorsNamed(deps.db, editorAbility(ctx))).find(({id}) => id === ctx.params.id))
  }
  form('withdrawal', {
    path: `${assessorsPath}/:id/withdrawal`,
    load: assignmentOf,
    ...withdrawalForm(deps, assessorWithdrawal),
    lead: (row) => ({name: fullName(row), unit: row.unitName}),
  })
  form('end', {
    path: `${assessorsPath}/:id/end`,
    load: assignmentOf,
    fields: endFields,
    values: () => ({toDay: deps.clock.today()}),
    lead: (row) => ({name: fullName(row), unit: row.unitName}),
    run: (tx, {id}, input) => endAssessor(tx, id, input),
    flash: 'unitAssessor.said.ended',
  })
  form('assign', {
    path: `${sharePath({appraisalId: ':id', id: ':share'})}/assessor`,
    async load(ctx: Ctx) {
      const row = await formOf(ctx, deps)
      if (!can(ctx.state.caller.ability, 'edit', appraisalSubject, row)) throw forbidden()
      const share = (await sharesOfForm(deps.db, row.id)).find(({id}) => id === ctx.params.share)
      if (!share) throw notFound()
      return {...row, share}
    },
    fields: assignmentFields,
    version: ({share}) => share.version,
    page: ({share, ...row}, t) => ({
      ...textsOf('appraisal.assign', t, {name: fullName(row), from: share.startsOn, to: share.endsOn}),
      above: [...crumbsOf(row, {t}), {label: fullName(row), href: formPath(row.id)}],
      back: formPath(row.id),
    }),
    run: (tx, {id, share}, input, {version}) =>
      assignAssessor(tx, {appraisalId: id, shareId: share.id}, {...input, version}),
    redirect: (_, {id}) => formPath(id),
    flash: 'unitAssessor.said.assigned',
  })
}

function editorAbility({state: {caller}}: Ctx) {
  if (!canSome(caller.ability, 'edit', unitAssessorSubject)) throw forbidden()
  return caller.ability
}
