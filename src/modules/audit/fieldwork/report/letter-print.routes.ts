// The print pages of the letters that send an agency its draft findings or its results. The parameter `about` names a
// letter, and `all` asks for the drafts of the audited agencies' letters that are still to be sent.

import {type Deps, translator} from '#core'
import {notFound, orNotFound, pluckIds} from '#lib'
import {type DocumentNote, findLastEditionNumber, showIssuedDocument, showSeveralDrafts} from '#services/documents'
import {listChangedSourceNotes} from '#services/proposed-texts'
import {type Ctx, parseQueryParams, type Routes, translatorFor} from '#web'
import {ledgerFindingTexts} from '../../analytics/analysis/ledger-finding.texts.ts'
import {listIssuedFindingEditions} from '../../follow-up/finding/edition/edition.store.ts'
import {buildFindingChangedSinceNote} from '../../follow-up/finding/edition/edition.text.ts'
import {loadRecordWarningNotes} from '../../signer-notes.ts'
import {engagementPath, formatAuditWorkPhrase} from '../engagement/engagement.ts'
import {loadInspectableEngagement} from '../team/finding-access.ts'
import {type AgencyLetter, listDraftLetters, listResultLetters} from './agency-letter.ts'
import {coveringLetter} from './covering-letter.paper.ts'
import {distributionPath} from './distribution.ts'
import {draftReportLetter, isDraftLetterUnsent} from './draft-letter.page.ts'
import {listEngagementReports} from './report.store.ts'
import {engagementReportPath, isReportDecided} from './report.ts'
import {listChangesSinceDecision} from './report-since.page.ts'
import {listDraftLetterBatch, listResultLetterBatch} from './round-letters.actions.ts'

export function letterPrintRoutes(router: Routes, deps: Deps): void {
  router.get(`${engagementReportPath(':id')}/draft-letter`, (ctx) => showDraftLetter(ctx, deps))
  router.get(`${engagementReportPath(':id')}/letter`, (ctx) => showCoveringLetter(ctx, deps))
}

async function showDraftLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await loadInspectableEngagement(ctx, deps)
  const {about = engagement.id, all} = parseQueryParams(ctx)
  const listDraftNotes = async (letters: AgencyLetter[]) => [
    ...(await loadRecordWarningNotes(ctx, deps, 'Engagement', engagement.id)),
    ...(await listChangedSourceNotes(
      ctx,
      deps,
      ledgerFindingTexts,
      letters.flatMap(({findings}) => findings),
    )),
  ]
  if (all !== undefined) {
    const letters = await listDraftLetterBatch(deps.db, engagement)
    const page = {
      title: `ร่างรายงานผลการ${formatAuditWorkPhrase(engagement.title)}`,
      back: engagementPath(engagement.id),
    }
    return showSeveralDrafts(ctx, deps, draftReportLetter, pluckIds(letters), {
      ...page,
      notes: await listDraftNotes(letters),
    })
  }
  const letter = orNotFound((await listDraftLetters(deps.db, engagement)).find(({id}) => id === about))
  const t = translatorFor(ctx)
  const since: DocumentNote[] = (await listIssuedFindingEditions(deps.db, engagement.id))
    .filter(({findingId}) => letter.findings.some(({id}) => id === findingId))
    .map((each) => buildFindingChangedSinceNote(each, t))
  const drafting = isDraftLetterUnsent(letter)
  if (drafting) since.push(...(await listDraftNotes([letter])))
  await showIssuedDocument(ctx, deps, draftReportLetter, about, {since, drafting})
}

async function showCoveringLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await loadInspectableEngagement(ctx, deps)
  const {id} = engagement
  const {about = id, all} = parseQueryParams(ctx)
  const letters = await listResultLetters(deps.db, engagement)
  const letter = letters.find((each) => each.id === about)
  if (!letter && about !== id) throw notFound()
  const t = translatorFor(ctx)
  const drafting = all !== undefined || !letter?.entry
  const isShared = letters.some((each) => each.isShared)
  // The notes for the signer are printed. They cover all agencies, and a letter to one of several has its own changes.
  const printed = drafting && !isShared ? await listChangesSinceDecision(deps.db, id, translator('th')) : []
  const since = (await listChangesSinceDecision(deps.db, id, t)).map((note, at): DocumentNote => {
    const forSigner = printed[at]?.text
    return forSigner ? {...note, forSigner} : note
  })
  const comment = (await listEngagementReports(deps.db, id)).find(isReportDecided)?.governorWords
  if (drafting && comment && isShared)
    since.push({text: t('agencyLetter.commentOmitted'), href: `${engagementReportPath(id)}#orders`})
  if (drafting) since.push(...(await loadRecordWarningNotes(ctx, deps, 'Engagement', id)))
  if (all !== undefined) {
    const page = {title: `แจ้งผลการ${formatAuditWorkPhrase(engagement.title)}`, back: engagementPath(id), notes: since}
    return showSeveralDrafts(
      ctx,
      deps,
      coveringLetter,
      pluckIds(await listResultLetterBatch(deps.db, engagement)),
      page,
    )
  }
  if (drafting || (await findLastEditionNumber(deps.db, coveringLetter.name, about)) === 0)
    since.push({text: t(drafting ? 'coveringLetter.unsent' : 'coveringLetter.notArchived'), href: distributionPath(id)})
  await showIssuedDocument(ctx, deps, coveringLetter, about, {drafting, since})
}
