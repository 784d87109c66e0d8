import {can, type Deps, translator} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {documentCell} from '#services/approvals'
import {
  buildDraftLinksNotice,
  type DocumentBody,
  showDocument,
  signedDocumentPart,
  signedOriginalFields,
  toDocumentView,
} from '#services/documents'
import {readSetting} from '#services/settings'
import {formatDay} from '#thai'
import {
  type Ctx,
  createChildEntryLoader,
  formGroup,
  getPageViewerContext,
  type PageViewerContext,
  pageHead,
  type Routes,
  show,
  withdrawalForm,
} from '#web'
import {buildOfficeDefinedOptions} from '../../follow-up/finding/finding.fields.ts'
import {withAgencyNamesAsOf} from '../agency/engagement-agency.store.ts'
import {isReportedOnPaper} from '../engagement/at-report.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementsPath, isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import type {DistributionTable} from '../engagement/tables.ts'
import {loadInspectableEngagement} from '../team/finding-access.ts'
import {type AgencyDocuments, loadAgencyDocuments} from './agency-letter.page.ts'
import {listResultLetters} from './agency-letter.ts'
import {coveringLetter, coveringLetterPath, findReportSentToAgency} from './covering-letter.paper.ts'
import {distributionWithdrawal, recordDistribution} from './distribution.actions.ts'
import {
  auditeePlaceholder,
  distributionPath,
  documentIssueDate,
  findAutomaticDistributionEntry,
  type IssuedDocumentKind,
  isIssuedDocumentKind,
  issuedDocumentKinds,
  usualRecipientsSettingKey,
} from './distribution.ts'
import {distributionFields} from './report.fields.ts'
import {reportParentCrumbs} from './report.page.ts'
import {listDistributions} from './report.store.ts'

const distributionRoute = `${engagementsPath}/:id/distribution`

export function distributionRoutes(router: Routes, deps: Deps): void {
  router.get(distributionRoute, async (ctx) => show(ctx, deps, 'audit/distribution/index', await loadList(ctx, deps)))
  router.get(`${distributionRoute}/print`, (ctx) => showPrint(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'distribution',
    keyOf: () => 'distribution.form',
    load: (ctx) => documentToSend(ctx, deps),
    above: ({engagement}, t) => [
      ...reportParentCrumbs(engagement, t),
      {label: t('distribution.title'), href: distributionPath(engagement.id)},
    ],
  })
  const loadDistribution = createChildEntryLoader(deps, (ctx) => documentToSend(ctx, deps), listDistributions, 'entry')
  form('withdrawal', {
    path: `${distributionRoute}/:paper/:entry/mistake`,
    load: loadDistribution,
    ...withdrawalForm(deps, distributionWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}) => ({what: `${entry.recipient} · ${entry.letter}`}),
  })
  const signedLetter = signedDocumentPart<Awaited<ReturnType<typeof documentToSend>>>(deps, coveringLetter, {
    day: 'sentOn',
    number: 'letter',
    signing: async ({id, numbersLetter}) =>
      numbersLetter ? (await coveringLetter.draw(deps, deps.db, id))?.signing : undefined,
  })
  form('record', {
    path: `${distributionRoute}/:paper/new`,
    postTo: `${distributionRoute}/:paper`,
    requireOpen({engagement, paper}) {
      if (documentIssueDate(engagement, paper) === null) throw conflict('distribution.problem.notIssued')
    },
    fields: {...distributionFields, ...signedOriginalFields},
    adapt: ({numbersLetter}) => (numbersLetter ? {} : {signer: null, scan: null, signerChanges: null}),
    part: {
      ...signedLetter,
      questions: async (read, input) => (read.numbersLetter ? signedLetter.questions(read, input) : []),
    },
    widgets: ({usual}) => ({recipients: usual.length > 0 ? {options: buildOfficeDefinedOptions(usual)} : null}),
    async values({engagement, paper, numbersLetter}) {
      const waiting = await listWaitingRecipients(deps, engagement, paper)
      return {recipients: numbersLetter ? proposeLetterRecipients(waiting, engagement) : waiting, way: 'letter'}
    },
    page: ({id, engagement, paper, numbersLetter}, t) => ({
      title: t('distribution.form.title', {paper: t(`distribution.paper.${paper}`)}),
      lead: engagement.title,
      callout: numbersLetter ? buildDraftLinksNotice(t, coveringLetter.name, id, coveringLetterPath(id)) : null,
    }),
    run: (tx, {engagement, paper}, input) => recordDistribution(tx, deps, engagement.id, paper, input),
    flash: 'distribution.said.recorded',
  })
}

async function documentToSend(ctx: Ctx, deps: Deps) {
  const engagement = await loadInspectableEngagement(ctx, deps)
  const documentKind = String(ctx.params.paper)
  if (!isIssuedDocumentKind(documentKind)) throw notFound()
  if (!can(ctx.state.caller.ability, 'work', 'Engagement', engagement)) throw forbidden()
  const usual = await readSetting(deps.db, usualRecipientsSettingKey(documentKind), deps.clock.today())
  const numbersLetter =
    documentKind === 'report' &&
    !isReportedOnPaper(engagement) &&
    !(await findReportSentToAgency(deps.db, engagement.id))
  return {
    id: engagement.id,
    engagement,
    numbersLetter,
    paper: documentKind,
    usual: resolveUsualRecipients(usual, engagement),
  }
}

async function loadList(ctx: Ctx, deps: Deps) {
  const engagement = await loadInspectableEngagement(ctx, deps)
  const waitingByKind = new Map<IssuedDocumentKind, string[]>()
  for (const documentKind of issuedDocumentKinds)
    waitingByKind.set(documentKind, await listWaitingRecipients(deps, engagement, documentKind))
  const rows = await listDistributions(deps.db, engagement.id)
  const reader = getPageViewerContext(ctx, deps)
  return distributionPage(
    {engagement, rows, waitingByKind, agencies: await loadAgencyDocuments(deps.db, engagement, reader)},
    reader,
  )
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await loadInspectableEngagement(ctx, deps)
  const rows = await listDistributions(deps.db, engagement.id)
  const document = toDocumentView(distributionSheet({engagement: await withAgencyNamesAsOf(deps.db, engagement), rows}))
  const back = distributionPath(engagement.id)
  await showDocument(ctx, deps, 'audit/finding/sheet', {
    title: 'บัญชีการแจกจ่ายเอกสาร',
    crumbs: [],
    document,
    isDraft: false,
    back,
  })
}

type DistributionPageData = {
  engagement: EngagementRow
  rows: DistributionTable[]
  waitingByKind: ReadonlyMap<IssuedDocumentKind, string[]>
  agencies: AgencyDocuments
}

/** Returns the usual recipients, with the placeholder for the audited agency replaced by the agency's name. */
export const resolveUsualRecipients = (
  usual: readonly string[],
  {agencyName}: Pick<EngagementRow, 'agencyName'>,
): string[] => usual.map((name) => (name === auditeePlaceholder ? agencyName : name))

/** Proposes who received the report's covering letter. It is addressed to the agency, so the others are not ticked. */
export const proposeLetterRecipients = (usual: readonly string[], {agencyName}: Pick<EngagementRow, 'agencyName'>) =>
  usual.filter((name) => name === agencyName)

/**
 * Returns the default recipients to whom a document has not been sent yet. Names are matched by prefix, because the
 * default list omits the province's name that a recorded recipient may end with. A letter with one agency's part is not
 * the copy that the same agency gets as a default recipient.
 */
async function listWaitingRecipients({db, clock}: Deps, engagement: EngagementRow, paper: IssuedDocumentKind) {
  // If the first agency of a round is taken out, the notice of the next one is a further letter.
  const sent = (await listDistributions(db, engagement.id)).filter(
    (row) => row.paper === paper && (!row.letterId || paper === 'notice'),
  )
  const [first, ...further] = paper === 'report' ? await listResultLetters(db, engagement) : []
  const copies = sent.filter(({id, letterId}) => !letterId && (further.length === 0 || id !== first?.entry?.id))
  const includes = (rows: DistributionTable[], name: string) => rows.some(({recipient}) => recipient.startsWith(name))
  const waiting = (await readSetting(db, usualRecipientsSettingKey(paper), clock.today())).filter((name) =>
    name === auditeePlaceholder ? !includes(sent, engagement.agencyName) : !includes(copies, name),
  )
  return resolveUsualRecipients(waiting, engagement)
}

/** Builds the page of an engagement's distribution list (`/audit/engagements/:id/distribution`). */
function distributionPage(
  {engagement, rows, waitingByKind, agencies}: DistributionPageData,
  {ability, lang, t}: PageViewerContext,
) {
  const path = distributionPath(engagement.id)
  const works = can(ability, 'work', 'Engagement', engagement) && engagement.state !== 'cancelled'
  const documents = issuedDocumentKinds.map((documentKind) => {
    const since = documentIssueDate(engagement, documentKind)
    const sent = rows.filter((row) => row.paper === documentKind)
    const open =
      since !== null && works && (!isEngagementClosedOrCancelled(engagement) || documentKind === 'follow-up-report')
    const waiting = waitingByKind.get(documentKind) ?? []
    return {
      paper: documentKind,
      label: t(`distribution.paper.${documentKind}`),
      issued: since !== null,
      agencies: agencies[documentKind].filter(({entryId}) => entryId === null),
      // A follow-up report has no issue date, because it is generated again each time it is sent.
      issuedOn: since === null || documentKind === 'follow-up-report' ? null : formatDay(since, lang, 'long'),
      rows: sent.map((row) => ({
        recipient: row.recipient,
        links: agencies[documentKind].find(({entryId}) => entryId === row.id)?.links ?? [],
        mistake:
          works && row !== findAutomaticDistributionEntry(rows, documentKind)
            ? `${path}/${documentKind}/${row.id}/mistake`
            : null,
        letter: row.letter,
        sentOn: formatDay(row.sentOn, lang, 'short'),
        way: t(`distribution.way.${row.way}`),
      })),
      waiting: since === null || waiting.length === 0 ? null : waiting.join(', '),
      record: open ? `${path}/${documentKind}/new` : null,
    }
  })
  return {
    ...pageHead(t('distribution.title'), ...reportParentCrumbs(engagement, t)),
    lead: t('distribution.lead', {count: rows.length}),
    papers: documents,
    items: rows.map(({paper, recipient, letter, sentOn, way}) => ({paper, recipient, letter, sentOn, way})),
    next: null,
    total: rows.length,
    print: rows.length > 0 ? `${path}/print` : null,
  }
}

/** The printed list, always in Thai. */
function distributionSheet({engagement, rows}: Pick<DistributionPageData, 'engagement' | 'rows'>): DocumentBody {
  const t = translator('th')
  const head = [documentCell('ผู้รับ'), documentCell('หนังสือที่'), documentCell('วันที่ส่ง'), documentCell('วิธีส่ง')]
  return {
    opening: `งานตรวจสอบ: ${engagement.title} หน่วยรับตรวจ: ${engagement.agencyName}`,
    blocks: issuedDocumentKinds.flatMap((documentKind) => {
      const some = rows.filter((row) => row.paper === documentKind)
      if (some.length === 0) return []
      const tableRows = some.map((row) => [
        documentCell(row.recipient),
        documentCell(row.letter),
        documentCell(formatDay(row.sentOn, 'th', 'long')),
        documentCell(t(`distribution.way.${row.way}`)),
      ])
      return [
        {kind: 'heading' as const, text: t(`distribution.paper.${documentKind}`)},
        {kind: 'table' as const, head, rows: tableRows},
      ]
    }),
    closing: '',
  }
}
