import type {Deps, Translate} from '#core'
import {readJson} from '#lib'
import {showDocument} from '#services/documents'
import {fiscalYearStart} from '#thai'
import {type Ctx, field, type Routes, type ShownForm} from '#web'
import {problemAt} from '#web/fields'
import {drawLive} from '../evidence/live.ts'
import {dutyForms} from '../forms.ts'
import {ownerOptions, possibleOwners} from '../item/owner.store.ts'
import {doubted} from '../list/doubt.ts'
import {openedItem} from '../year/opened.ts'
import {bare, criterionIn, pageChoice, planGap, textProblems, writeAnswer} from './answer.actions.ts'
import {answerFields, claimRows, pointField} from './pmqa.fields.ts'
import {gapsOf} from './pmqa.page.ts'
import {itemDocument} from './pmqa.paper.ts'
import {standingNow} from './pmqa.store.ts'
import {answerParts, pageLimits, pmqaItemPath} from './pmqa.ts'
import {documentNotes} from './warnings.ts'

async function opened(ctx: Ctx, deps: Deps, action: 'read' | 'answer' | 'edit') {
  const reading = await openedItem(ctx, deps, action)
  const standing = await standingNow(deps.db, reading.duty)
  return {...reading, standing, criterion: criterionIn(standing, reading.item.id)}
}
type Opened = Awaited<ReturnType<typeof opened>>

const ofCriterion = (deps: Deps, name: string, action: 'answer' | 'edit') => ({
  path: pmqaItemPath(':id', name),
  load: (ctx: Ctx) => opened(ctx, deps, action),
  page: ({item}: Opened, t: Translate) => ({
    title: t(`pmqa.way.${name}`),
    lead: t(`pmqa.lead.${name}`, {
      name: `${item.code} ${item.title}`,
      lines: pageLimits.lines,
      letters: pageLimits.letters,
    }),
    verb: t('dutyItem.save'),
  }),
  model: async ({duty, t}: Opened, {page}: ShownForm) => doubted(await page(), duty, t),
  flash: `pmqa.said.${name}`,
})

export function answerRoutes(router: Routes, deps: Deps): void {
  const form = dutyForms(router, deps, 'dutyItem')
  form('answer', {
    ...ofCriterion(deps, 'answer', 'answer'),
    fields: answerFields,
    adapt: ({criterion, standing}) => ({claims: claimRows(criterion.checks, standing.levels)}),
    async widgets(record) {
      const widget = record.standing.computed && {options: await evidenceOptions(record)}
      return Object.fromEntries(record.criterion.checks.flat().map(({point}) => [pointField(point), widget]))
    },
    values: ({criterion: {answer, checks}, item}) => ({
      ...Object.fromEntries(answerParts.map((part) => [part, answer?.[part]])),
      ...Object.fromEntries(
        checks.flat().map(({point, claimed, by}) => [pointField(point), by?.id ?? (claimed ? bare : '')]),
      ),
      ties: readJson(answer?.ties ?? '[]'),
      done: item.state === 'done',
    }),
    version: ({criterion}) => criterion.answer?.version ?? 0,
    check: (input) => textProblems(input, input.done === true),
    run(tx, {item, criterion}, input, {version}) {
      const claims = criterion.checks
        .flat()
        .map(({point}, at) => ({point, field: pointField(point), by: input.claims[at]?.by ?? ''}))
        .filter(({by}) => by !== '')
      return writeAnswer(tx, deps, item.id, {...input, ties: [...new Set(input.ties)], claims, version})
    },
  })
  form('gap', {
    ...ofCriterion(deps, 'gap', 'edit'),
    fields: {
      opportunity: field.textarea(800, {label: 'pmqa.opportunity'}),
      action: field.text(240, {label: 'pmqa.action'}),
      ownerId: field.reference({label: 'dutyItem.field.owner'}),
      dueOn: field.plannedDay({help: 'pmqa.help.dueOn'}),
    },
    widgets: async ({item}) => ({
      ownerId: {options: ownerOptions(await possibleOwners(deps.db, item.unitId, deps.clock.today()))},
    }),
    values: ({standing, criterion, item}) => ({
      opportunity: gapsOf(standing, criterion).join(' · '),
      ownerId: item.ownerId,
    }),
    check: ({dueOn}, {duty}) =>
      dueOn && dueOn < fiscalYearStart(duty.fiscalYear) ? [problemAt('dueOn', 'pmqa.problem.beforeYear')] : [],
    run: (tx, {item}, input) => planGap(tx, item.id, input),
  })
  router.get(pmqaItemPath(':id', 'print'), async (ctx) => {
    const {standing, criterion, t} = await opened(ctx, deps, 'read')
    // The warnings are not printed, because a single item is unsigned and must fit on two pages. The full report prints
    // them.
    const notes = documentNotes(standing, t).map(({text, href}) => ({text, href}))
    await showDocument(ctx, deps, 'duties/pmqa/print', itemDocument(standing, criterion), notes)
  })
}

/**
 * Lists the evidence options for a check point: the item's evidence, and the suggested live pages that have content.
 */
async function evidenceOptions({deps, duty: {unitId, fiscalYear}, criterion, t}: Opened) {
  const others = criterion.pages.filter(
    (page) => !criterion.evidence.some((row) => row.page === page && row.fiscalYear === fiscalYear),
  )
  const drawn = await Promise.all(others.map((page) => drawLive(deps, deps.db, unitId, {page, fiscalYear})))
  return [
    ...criterion.evidence.map(({id, title}) => ({value: id, label: t('pmqa.metBy', {evidence: title})})),
    ...others
      .filter((_, at) => drawn[at])
      .map((page) => ({value: pageChoice(page), label: t('pmqa.metByPage', {page})})),
    {value: bare, label: t('pmqa.point.bare')},
  ]
}
