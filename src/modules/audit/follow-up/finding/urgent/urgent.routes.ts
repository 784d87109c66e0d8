import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {draftCallout, duplicateNumberQuestions, originalFields, showIssued} from '#services/documents'
import {listRoutes} from '#services/lists'
import {type Ctx, correctionReason, field, type Routes, readerOf, translatorFor} from '#web'
import {recordNotes} from '../../../signer-notes.ts'
import {unitsInspected} from '../board/board.store.ts'
import {editionsIssuedIn} from '../edition/edition.store.ts'
import {editionNote} from '../edition/edition.text.ts'
import {findingOf} from '../finding.routes.ts'
import {urgentFindings} from '../finding.store.ts'
import {findingsPath} from '../finding.ts'
import {aboutFinding, findingForms, reasonIfNumbered} from '../finding-forms.ts'
import {severitiesOn} from '../severity.ts'
import {reportUrgently} from './urgent.actions.ts'
import {urgentPage} from './urgent.page.ts'
import {urgentLetter, urgentLetterPath} from './urgent.paper.ts'
import {urgentClock, urgentPath} from './urgent.ts'

const report = `${findingsPath}/:id/urgent-report`

/**
 * Registers the list of serious findings to report to the governor, and the routes of the urgent report letter. Call
 * this before registering the routes of a single finding, whose `:id` would also match the list.
 */
export function urgentRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: urgentPath, view: 'audit/finding/urgent', page: (ctx) => loadUrgent(ctx, deps)})
  router.get(`${report}/print`, (ctx) => showLetter(ctx, deps))
  findingForms(router, deps)('urgent-report', {
    path: report,
    requireOpen({seriousNotedOn}) {
      if (seriousNotedOn === null) throw conflict('finding.problem.notSerious')
    },
    fields: {
      reportedOn: field.actDay({label: 'finding.urgent.reportedOn'}),
      letter: field.text(120, {label: 'finding.urgent.letter', help: 'finding.urgent.letterHelp'}),
      ...originalFields,
      reason: field.omissible(correctionReason),
    },
    adapt: ({seriousLetter}, ctx) => reasonIfNumbered(seriousLetter, ctx),
    values: (row) => ({reportedOn: row.seriousReportedOn ?? deps.clock.today(), letter: row.seriousLetter}),
    ...aboutFinding,
    page: (row, t) => ({
      ...aboutFinding.page(row, t),
      callout: row.seriousReportedOn ? null : draftCallout(t, urgentLetter.name, row.id, urgentLetterPath(row.id)),
    }),
    questions: ({id}, {letter, reportedOn}) =>
      duplicateNumberQuestions(deps.db, letter, reportedOn, {kind: urgentLetter.name, subjectId: id}),
    run: (tx, {id}, input, {version}) => reportUrgently(tx, deps, id, {...input, version}),
    flash: 'finding.said.told',
  })
}

const mostUrgent = 200

async function loadUrgent(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if ((await unitsInspected(deps.db, ability)).length === 0) throw notFound()
  const today = deps.clock.today()
  const data = {
    rows: await urgentFindings(deps.db, ability, mostUrgent),
    severities: await severitiesOn(deps.db, today),
    clock: await urgentClock(deps, deps.db, today),
  }
  return urgentPage(data, readerOf(ctx, deps))
}

async function showLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, engagementId, seriousReportedOn} = await findingOf(ctx, deps)
  const editions = (await editionsIssuedIn(deps.db, engagementId ?? '')).filter(({findingId}) => findingId === id)
  const warnings = seriousReportedOn ? [] : await recordNotes(ctx, deps, 'Finding', id)
  const since = [...editions.map((each) => editionNote(each, translatorFor(ctx))), ...warnings]
  await showIssued(ctx, deps, urgentLetter, id, {since})
}
