import {z} from 'zod'
import type {Action, Translate} from '#core'
import {notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {showIssued} from '#services/documents'
import {type Ctx, type DefinePages, translatorFor} from '#web'
import {readForm, requiredText} from '#web/fields'
import {assessmentPath, assessmentSubject, components, progresses} from '../control.ts'
import {showRecord} from '../page.ts'
import {reportById} from '../report/report.store.ts'
import {recalled} from '../sheet.ts'
import {field, finder, passage, radios, stepRoute, valuesOf} from '../step.ts'
import type {AssessmentTable} from '../tables.ts'
import * as act from './assessment.actions.ts'
import {assessmentPage} from './assessment.page.ts'
import {assessmentSheet} from './assessment.paper.ts'
import {assessments, findingsOffered, rowsOf} from './assessment.store.ts'
import {componentsInput, longest, rowInput} from './assessment.ts'

const one = assessmentPath(':id')
const optional = true

const recordOf = ({id, fiscalYear}: AssessmentTable, t: Translate) => ({
  label: t('control.name.own', {fiscalYear}),
  href: assessmentPath(id),
})

const rowFields = [
  passage('process', {rows: 2}),
  passage('risk'),
  passage('control'),
  passage('evaluation', {help: true}),
  passage('remaining', {optional, help: true}),
  passage('improvement', {optional}),
  field('owner', 'text', {optional, max: 240}),
  field('dueOn', 'date', {optional}),
]

export const assessmentRoutes: DefinePages = (router, deps) => {
  const found = (action: Action<'ControlAssessment'>) => finder(deps, assessments, assessmentSubject, action)
  router.get(one, async (input) => {
    const ctx = input as Ctx
    const it = await found('read')(ctx)
    await showRecord(ctx, deps, assessmentSubject, it, await assessmentPage(deps.db, it, readerOf(ctx, deps)))
  })
  router.get(`${one}/print`, async (ctx) => {
    const {id, state} = await found('read')(ctx as Ctx)
    const since = [recalled(translatorFor(ctx as Ctx))]
    await showIssued(ctx as Ctx, deps, assessmentSheet, id, {drafting: state !== 'submitted', since})
  })
  stepRoute(router, deps, {
    path: `${one}/components`,
    name: 'components',
    find: found('write'),
    form: (it, t) => ({
      record: recordOf(it, t),
      fields: components.map((name) => passage(name, {max: longest.component, rows: 5, help: true})),
      values: valuesOf(it),
      version: it.version,
    }),
    async act(tx, {id}, body, version) {
      await act.writeComponents(tx, id, readForm(componentsInput, body), version)
      return assessmentPath(id)
    },
  })
  stepRoute(router, deps, {
    path: `${one}/copy`,
    name: 'copy',
    find: found('write'),
    form: (it, t) => ({record: recordOf(it, t)}),
    async act(tx, {id}) {
      await act.copyEarlier(tx, id)
      return assessmentPath(id)
    },
  })
  const warning = async ({reportId}: AssessmentTable, t: Translate) => ({
    warning: (await reportById(deps.db, reportId))?.state === 'collecting' ? '' : t('control.undoesMerge'),
  })
  stepRoute(router, deps, {
    path: `${one}/submission`,
    name: 'submit',
    find: found('submit'),
    form: async (it, t) => ({record: recordOf(it, t), version: it.version, words: await warning(it, t)}),
    async act(tx, {id}, _body, version) {
      await act.submitAssessment(tx, deps, id, version)
      return assessmentPath(id)
    },
  })
  stepRoute(router, deps, {
    path: `${one}/return`,
    name: 'return',
    find: found('return'),
    form: async (it, t) => ({
      record: recordOf(it, t),
      fields: [passage('returnedWords')],
      version: it.version,
      words: await warning(it, t),
    }),
    async act(tx, {id}, body, version) {
      const {returnedWords: returnedText} = readForm(z.object({returnedWords: requiredText(2000)}), body)
      await act.returnAssessment(tx, id, returnedText, version)
      return assessmentPath(id)
    },
  })
  rowRoutes(router, deps)
}

const rowRoutes: DefinePages = (router, deps) => {
  const written = finder(deps, assessments, assessmentSubject, 'write')
  const rows = (id: string) => `${assessmentPath(id)}#rows`
  async function withRow(ctx: Ctx) {
    const it = await written(ctx)
    const row = (await rowsOf(deps.db, it.id)).find(({id}) => id === ctx.params.row)
    if (!row) throw notFound()
    return {it, row}
  }
  stepRoute(router, deps, {
    path: `${one}/rows/new`,
    name: 'addRow',
    find: written,
    form: (it, t) => ({record: recordOf(it, t), fields: rowFields}),
    async act(tx, {id}, body) {
      await act.addRow(tx, id, readForm(rowInput(false), body))
      return rows(id)
    },
  })
  stepRoute(router, deps, {
    path: `${one}/findings/:finding`,
    name: 'fromFinding',
    async find(ctx) {
      const it = await written(ctx)
      const offered = await findingsOffered(deps.db, ctx.state.caller.ability, it)
      const findingId = String(ctx.params.finding)
      const finding = offered.find(({id}) => id === ctx.params.finding)
      // a form that was filled in comes back when its finding was closed or taken up meanwhile
      if (!finding && ctx.method !== 'POST') throw notFound()
      return {it, findingId, finding}
    },
    form({it, finding}, t) {
      const {title, conditionFound, effect, recommendation, owner, dueOn} = finding ?? {}
      const row = {
        risk: title,
        evaluation: conditionFound,
        remaining: effect,
        improvement: recommendation,
        owner,
        dueOn,
      }
      return {record: recordOf(it, t), fields: rowFields, values: finding ? valuesOf(row) : {}}
    },
    async act(tx, {it, findingId}, body) {
      await act.addRow(tx, it.id, readForm(rowInput(false), body), findingId)
      return rows(it.id)
    },
  })
  stepRoute(router, deps, {
    path: `${one}/rows/:row`,
    name: 'changeRow',
    find: withRow,
    form({it, row}, t) {
      const {earlierImprovement: earlier} = row
      const followUp = earlier
        ? [
            {...radios('progress', progresses, t), help: 'control.help.earlier', values: {earlier}},
            passage('progressWords'),
          ]
        : []
      return {record: recordOf(it, t), fields: [...followUp, ...rowFields], values: valuesOf(row), version: row.version}
    },
    async act(tx, {it, row}, body, version) {
      await act.changeRow(tx, it.id, row.id, readForm(rowInput(row.earlierImprovement !== null), body), version)
      return rows(it.id)
    },
  })
  stepRoute(router, deps, {
    path: `${one}/rows/:row/removal`,
    name: 'removeRow',
    find: withRow,
    form: ({it, row}, t) => ({record: recordOf(it, t), version: row.version, words: {risk: row.risk}}),
    async act(tx, {it, row}, _body, version) {
      await act.removeRow(tx, it.id, row.id, version)
      return rows(it.id)
    },
  })
}
