import type {Deps} from '#core'
import {conflict} from '#lib'
import {buildDraftLinksNotice, showIssuedDocument, signedDocumentPart, signedOriginalFields} from '#services/documents'
import {serveList} from '#services/lists'
import {type Ctx, correctionReason, field, type Routes, translatorFor} from '#web'
import {loadRecordWarningNotes} from '../../../signer-notes.ts'
import {listIssuedFindingEditions} from '../edition/edition.store.ts'
import {buildFindingChangedSinceNote} from '../edition/edition.text.ts'
import {loadRequestedFinding} from '../finding.routes.ts'
import {findingsPath} from '../finding.ts'
import {createFindingFormGroup, findingFormOptions, hideReasonUnlessCorrecting} from '../finding-forms.ts'
import {recordUrgentReport} from './urgent.actions.ts'
import {urgentFindingList} from './urgent.list.ts'
import {urgentLetterPath, urgentLetterTemplate} from './urgent.paper.ts'

const urgentReportRoute = `${findingsPath}/:id/urgent-report`

/**
 * Registers the list of serious findings to report to the governor, and the routes of the urgent report letter. Call
 * this before registering the routes of a single finding, whose `:id` would also match the list.
 */
export function urgentReportRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, urgentFindingList)
  router.get(`${urgentReportRoute}/print`, (ctx) => showLetter(ctx, deps))
  createFindingFormGroup(router, deps)('urgent-report', {
    path: urgentReportRoute,
    requireOpen({seriousNotedOn}) {
      if (seriousNotedOn === null) throw conflict('finding.problem.notSerious')
    },
    fields: {
      reportedOn: field.actDay({label: 'finding.urgent.reportedOn'}),
      letter: field.text(120, {label: 'finding.urgent.letter', help: 'finding.urgent.letterHelp'}),
      ...signedOriginalFields,
      reason: field.asRemovableField(correctionReason),
    },
    adapt: ({seriousLetter}, ctx) => ({
      ...hideReasonUnlessCorrecting(seriousLetter, ctx),
      ...(seriousLetter && {signer: null}),
    }),
    values: (row) => ({reportedOn: row.seriousReportedOn ?? deps.clock.today(), letter: row.seriousLetter}),
    ...findingFormOptions,
    page: (row, t) => ({
      ...findingFormOptions.page(row, t),
      callout: row.seriousReportedOn
        ? null
        : buildDraftLinksNotice(t, urgentLetterTemplate.name, row.id, urgentLetterPath(row.id)),
    }),
    part: signedDocumentPart(deps, urgentLetterTemplate, {day: 'reportedOn', number: 'letter'}),
    run: (tx, {id}, input, {version}) => recordUrgentReport(tx, deps, id, {...input, version}),
    flash: 'finding.said.told',
  })
}

async function showLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, engagementId, seriousReportedOn} = await loadRequestedFinding(ctx, deps)
  const editions = (await listIssuedFindingEditions(deps.db, engagementId ?? '')).filter(
    ({findingId}) => findingId === id,
  )
  const warnings = seriousReportedOn ? [] : await loadRecordWarningNotes(ctx, deps, 'Finding', id)
  const since = [...editions.map((each) => buildFindingChangedSinceNote(each, translatorFor(ctx))), ...warnings]
  await showIssuedDocument(ctx, deps, urgentLetterTemplate, id, {since})
}
