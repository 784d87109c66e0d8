import {canSome, type Deps, type Tx} from '#core'
import {forbidden, invalid, once, Refusal} from '#lib'
import {withAbilitiesBuiltOnce} from '#services/accounts'
import type {Lang} from '#thai'
import {type Ctx, formGroup, type Routes, rowField, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {recordLeave} from '../leave.actions.ts'
import type {PaperLeaveInput} from '../leave.fields.ts'
import {leaveGridPath, leaveRecordsPath, leavesPath} from '../leave.ts'
import {buildGridRowsField, gridFields, listRowKeys} from './grid.fields.ts'
import {buildLeaveGrid} from './grid.page.ts'
import {checkLeaveGrid, type LeaveGridRow, toGridProblem} from './grid.ts'

/**
 * Records each row as a single paper form, and returns their number.
 * @throws Refusal invalid at a row's cells, if the records have changed since the rows were checked
 */
async function recordGridRows(tx: Tx, deps: Deps, lang: Lang, rows: LeaveGridRow[]): Promise<number> {
  const shared = {...withAbilitiesBuiltOnce(deps), lang}
  for (const row of rows)
    await recordLeave(tx, shared, row.id ?? '', row.input as PaperLeaveInput).catch((error) => {
      if (!(error instanceof Refusal) || error.kind === 'busy') throw error
      const problems = error.kind === 'invalid' ? error.problems : [{field: 'name', message: error.reason}]
      throw invalid(problems.map((problem) => toGridProblem(row, problem)))
    })
  return rows.length
}

export function leaveGridRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'leaveGrid'})('grid', {
    path: leaveGridPath,
    wording: 'leaveGrid',
    load(ctx: Ctx) {
      if (!canSome(ctx.state.caller.ability, 'record', 'OfficialLeave')) throw forbidden()
      return {checked: once(() => checkLeaveGrid(deps, ctx))}
    },
    fields: gridFields,
    adapt: (_, {state}) => ({rows: buildGridRowsField(listRowKeys(state.body))}),
    page: (_, t) => ({above: [{label: t('leave.many'), href: leavesPath}], back: leavesPath}),
    view: 'personnel/leave/grid',
    async model({checked}, {page, state}, ctx) {
      const shown = await page()
      const {submission, confirmed} = shown.form
      const problems = state.problems.length > 0 ? state.problems : (await checked()).problems
      const {form, grid} = buildLeaveGrid(await checked(), ctx.state.body, problems, translatorFor(ctx))
      return {...shown, form: {...form, submission, confirmed}, grid}
    },
    previewIf: 'check',
    async check({check}, {checked}) {
      // A preview shows the errors without refusing the form.
      if (check) return []
      const {rows, problems} = await checked()
      return rows.length > 0 ? problems : [buildFieldError(rowField('name', 1), 'leaveGrid.problem.none')]
    },
    questions: async ({checked}) =>
      (await checked()).questions.map((sentence) => ({key: 'leave.problem.rule', values: {sentence}})),
    run: async (tx, {checked}, _, {ctx}) => recordGridRows(tx, deps, ctx.state.lang, (await checked()).rows),
    redirect: () => leaveRecordsPath,
    flash: (count) => ({key: 'leaveGrid.said', values: {count}}),
    created: true,
  })
}
