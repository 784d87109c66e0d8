// Lists each agency's own documents on the page of an engagement's distribution list.

import {can, type Reader} from '#core'
import {type PageViewerContext, withQuery} from '#web'
import {listEngagementAgencies} from '../agency/engagement-agency.store.ts'
import {engagementAgenciesPath, isAuditRound} from '../agency/engagement-agency.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementPath, isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import {isNoticeUnsent, noticePrintPath} from '../engagement/notice.page.ts'
import {
  type AgencyLetter,
  draftLetterCorrectionPath,
  draftLetterPrintPath,
  draftLetterSendingPath,
  isFirstAgencyLetter,
  listDraftLetters,
  listEarlierResultLetters,
  listResultLetters,
  resultLetterEditionPath,
  resultLetterFormPath,
  resultLetterPrintPath,
} from './agency-letter.ts'
import type {IssuedDocumentKind} from './distribution.ts'
import {canPrepareDraftReportLetter} from './draft-letter.page.ts'
import {listDistributions} from './report.store.ts'

/** `entryId` is the letter's entry in the distribution list, once it has been sent. */
type AgencyDocument = {
  agency: string
  entryId: string | null
  note: string | null
  links: {label: string; href: string}[]
}
export type AgencyDocuments = Record<IssuedDocumentKind, AgencyDocument[]>

/** Builds the rows by type of document. A type has none if only the audited agency gets it. */
export async function loadAgencyDocuments(
  db: Reader,
  engagement: EngagementRow,
  {ability, t}: PageViewerContext,
): Promise<AgencyDocuments> {
  const isOpen = !isEngagementClosedOrCancelled(engagement)
  const leads = isOpen && can(ability, 'lead', 'Engagement', engagement) && engagement.draftIssuedOn !== null
  const works = isOpen && can(ability, 'work', 'Engagement', engagement)
  const toRow = (
    {agencyName, entry}: Pick<AgencyLetter, 'agencyName' | 'entry'>,
    links: Record<string, string | false>,
  ) => ({
    agency: agencyName,
    entryId: entry?.id ?? null,
    note: entry ? null : t('agencyLetter.unsent'),
    links: Object.entries(links).flatMap(([name, href]) => (href ? {label: t(`agencyLetter.link.${name}`), href} : [])),
  })
  const ifSeveral = <Letter>(letters: Letter[]) => (letters.length > 1 ? letters : [])
  const results = ifSeveral(await listResultLetters(db, engagement))
  const earlier = await Array.fromAsync(results, async (letter) =>
    (await listEarlierResultLetters(db, letter)).map(({entry, edition}) =>
      toRow({...letter, entry}, {print: resultLetterEditionPath(letter, edition)}),
    ),
  )
  const hasDrafts = engagement.draftIssuedOn !== null || canPrepareDraftReportLetter(engagement)
  const all = await listEngagementAgencies(db, engagement.id)
  const notices = (await listDistributions(db, engagement.id)).filter(({paper}) => paper === 'notice')
  const notifies = isOpen && can(ability, 'lead', 'Engagement', engagement)
  return {
    notice: all
      .filter((it) => isAuditRound(all) && (it.notifiedOn || isNoticeUnsent(engagement, it)))
      .map((agency) => {
        const entry = notices.find(({letterId}) => (letterId ?? engagement.id) === agency.id)
        return toRow(
          {...agency, entry},
          {
            print: noticePrintPath(agency),
            record: notifies && !entry && `${engagementPath(engagement.id)}/notice`,
            correct:
              notifies &&
              Boolean(entry?.letterId) &&
              `${engagementAgenciesPath(engagement.id)}/${agency.id}/notice-correction`,
          },
        )
      }),
    'draft-report': ifSeveral(hasDrafts ? await listDraftLetters(db, engagement) : []).map((letter) => {
      const changes = leads && !isFirstAgencyLetter(letter)
      return toRow(letter, {
        print: draftLetterPrintPath(letter),
        record: changes && !letter.entry && draftLetterSendingPath(letter),
        correct: changes && Boolean(letter.entry) && draftLetterCorrectionPath(letter),
      })
    }),
    report: [
      ...earlier.flat(),
      ...results.map((letter) =>
        toRow(letter, {
          print: resultLetterPrintPath(letter),
          record: works && !letter.entry && resultLetterFormPath(letter),
        }),
      ),
    ],
    'follow-up-report': results
      .filter(({findings}) => findings.length > 0)
      .map((letter) => {
        const extract = withQuery(`${engagementPath(engagement.id)}/follow-up/print`, {agency: letter.agencyId})
        return {...toRow(letter, {extract}), entryId: null, note: null}
      }),
  }
}
