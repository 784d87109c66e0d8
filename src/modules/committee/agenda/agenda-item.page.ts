import type {Translate} from '#core'
import {parseAnnex} from '#services/agenda-offers'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {confirmButton, type PageViewerContextWithActor, type Panel, pdfjsUrl} from '#web'
import {wasAgendaItemOpenedAndClosed, wasClosedWithoutVote} from '../correction/correction.ts'
import {isMeetingFromPaper, isMeetingOver, meetingPath} from '../meeting/meeting.ts'
import type {LiveMeeting} from '../meeting/meeting-file.ts'
import {canEditMeeting, meetingCrumbs} from '../meeting/meeting-reading.ts'
import {agendaItemBadge} from '../meeting/now.page.ts'
import {packPath} from '../pack/pack.ts'
import {canRecordProceedings, proceedingsItemPath} from '../proceedings/proceedings.ts'
import {buildDecisionCard, type DecisionCardData} from '../resolution/resolution.page.ts'
import {canAddTaskToNotedItem} from '../resolution/resolution-wording.ts'
import type {AgendaItemTable, ItemPartyTable} from '../tables.ts'
import type {AgendaChangesNotice} from './agenda-change.page.ts'
import {agendaItemPath} from './agenda-item.ts'
import type {EnclosureModel} from './enclosures.page.ts'
import {formatItemBackground} from './item-annex.ts'
import {buildSecretCopiesCard} from './item-copy.page.ts'
import {buildGoToPageForm, formatItemPageRanges, type PageLabels} from './pack-page.ts'
import {isRecusalActive} from './recusal.ts'
import type {ItemCopyTable, SecretaryRecusalTable} from './tables.ts'

/** Builds the navigation between agenda items: the list of items, and links to the previous and next item. */
function buildItemNavigation({row, items, numbers}: LiveMeeting, current: AgendaItemTable, t: Translate) {
  const all = items
    .filter(({id, state}) => state !== 'withdrawn' || id === current.id)
    .map((item) => ({
      href: agendaItemPath(item),
      number: numbers.get(item.id) ?? '',
      title: item.title,
      secrecy: item.secrecy === 'open' ? null : t(`agenda.secrecy.${item.secrecy}`),
      current: item.id === current.id,
    }))
  const at = all.findIndex((item) => item.current)
  return {
    items: all,
    previous: all[at - 1] ?? null,
    next: all[at + 1] ?? null,
    contents: `${meetingPath(row.id)}#agenda`,
  }
}

export type AgendaItemPageData = DecisionCardData & {
  /** The reader's own note, which nobody else sees. */
  note: string | null
  papers: readonly EnclosureModel[]
  /** The link to the minutes that this item confirms, if any. */
  minutes: string | null
  pageLabels: PageLabels
  changes: AgendaChangesNotice
  copies: readonly ItemCopyTable[]
  parties: readonly ItemPartyTable[]
  /**
   * The secretaries who are recused from this agenda item because it concerns them, and who are not members of the
   * committee.
   */
  keepers: readonly SecretaryRecusalTable[]
  leaders: readonly {leaderId: string; officialId: string}[]
  from: {href: string; number: number; year: number; openedAt: string | null} | null
  /** Panels supplied by the department that submitted the item. */
  brought: Panel[]
  panels: Panel[]
  history: RecordTimeline
}

export function agendaItemPage(read: AgendaItemPageData, reader: PageViewerContextWithActor) {
  const {sitting, item, papers, from, panels, history} = read
  const {t} = reader
  const {row} = sitting
  const canEdit = canEditMeeting(row, reader)
  const prepares = canEdit && !isMeetingOver(row) && item.state === 'waiting'
  const corrects = canEdit && wasAgendaItemOpenedAndClosed(item) && !read.confirmed
  const isRunning = row.state === 'open' && row.heldOn === reader.today
  const path = agendaItemPath(item)
  const editsPapers = canEdit && !isMeetingOver(row)
  const removalOf = ({id, name}: {id: string; name: string}) =>
    confirmButton(
      {
        action: `${path}/papers/${id}/removal`,
        label: t('agenda.removePaper', {name}),
        what: t('agenda.removePaperWhat'),
        danger: true,
      },
      t,
    )
  return {
    title: item.title,
    crumbs: [...meetingCrumbs(row, t), {label: sitting.numbers.get(item.id) ?? item.title, href: null}],
    badge: agendaItemBadge(item.state, t),
    lead: t(item.secrecy === 'open' ? 'agenda.leadOpen' : 'agenda.lead', {
      number: sitting.numbers.get(item.id) ?? '-',
      part: t(`agenda.part.${item.part}`),
      secrecy: t(`agenda.secrecy.${item.secrecy}`),
    }),
    from: from
      ? {
          href: from.href,
          label: t(from.openedAt ? 'agenda.from' : 'agenda.fromUnheld', {number: from.number, year: from.year}),
        }
      : null,
    task: canEdit && canAddTaskToNotedItem(item) ? `${path}/tasks` : null,
    edit: prepares ? `${path}/edit` : null,
    menu: [
      ...(prepares ? [{label: t('agenda.withdrawal.title'), href: `${path}/withdrawal`, icon: 'close'}] : []),
      ...(corrects ? [{label: t('correction.item.title'), href: `${path}/correction`, icon: 'pencil'}] : []),
      ...(corrects && isRunning && item.state === 'decided'
        ? [{label: t('correction.voteWithdrawal.title'), href: `${path}/vote/withdrawal`, icon: 'history'}]
        : []),
      ...(corrects && isRunning && wasClosedWithoutVote(item)
        ? [{label: t('correction.itemReopening.title'), href: `${path}/reopening`, icon: 'history'}]
        : []),
      ...(canEdit &&
      !read.confirmed &&
      !isRunning &&
      canRecordProceedings(row, reader.today) &&
      item.state !== 'withdrawn'
        ? [
            {
              label: t(isMeetingOver(row) ? 'proceedings.correct' : 'proceedings.title'),
              href: proceedingsItemPath(item),
              icon: 'pencil',
            },
          ]
        : []),
    ],
    room: canEdit && (row.state === 'open' || row.state === 'called') ? `${meetingPath(row.id)}/room` : null,
    kind: item.kind ? t(`agenda.kind.${item.kind}`) : null,
    background: formatItemBackground(item),
    proposal: item.proposal,
    withoutProposal: explainMissingProposal(read, t),
    minutes: read.minutes,
    ...formatItemPageRanges(item, read.pageLabels),
    goToPage: buildGoToPageForm(row.id, read.pageLabels),
    changes: read.changes,
    turning: buildItemNavigation(sitting, item, t),
    pack: isMeetingFromPaper(row) ? null : packPath(row.id),
    note: {text: read.note, edit: `${path}/note`, print: `${meetingPath(row.id)}/notes`},
    papers: papers.map((paper) => ({
      ...paper,
      // Attachments start collapsed for the secretary, because displaying one is recorded as a download.
      isOpen: !canEdit,
      replace: editsPapers ? `${path}/papers/${paper.id}/replacement` : null,
      removal: editsPapers ? removalOf(paper) : null,
      earlier: paper.earlier.map((each) => ({...each, removal: editsPapers ? removalOf(each) : null})),
    })),
    viewer: papers.some(({pdf}) => pdf) ? pdfjsUrl() : null,
    addPapers: editsPapers ? `${path}/papers` : null,
    retitle: editsPapers && papers.length > 0 ? `${path}/papers/titles` : null,
    copies: canEdit ? buildSecretCopiesCard({row, item}, read.copies) : null,
    concerned: canEdit ? buildPartiesCard(read, reader) : null,
    decision: buildDecisionCard(read, canEdit, reader),
    brought: read.brought,
    panels,
    showsBookkeeping: canEdit,
    ...toHistoryViewModel(history),
  }
}

/**
 * Builds the hint for a pending agenda item that proposes nothing to decide. The hint explains the item's purpose and
 * points to the next item that has a proposal.
 */
function explainMissingProposal({sitting, item, papers}: AgendaItemPageData, t: Translate) {
  if (item.proposal || isMeetingOver(sitting.row) || (item.state !== 'waiting' && item.state !== 'open')) return null
  const later = sitting.items.slice(sitting.items.findIndex(({id}) => id === item.id) + 1)
  const next = later.find(({proposal, state}) => proposal && state !== 'withdrawn')
  return {
    purpose: t(`agenda.withoutProposal.part.${item.part}`),
    isHeadingOnly: !item.background && !item.sourceSubject && papers.length === 0,
    next: next ? {href: agendaItemPath(next), number: sitting.numbers.get(next.id) ?? ''} : null,
  }
}

/** Builds the card with the people whom the item concerns and the recused members. Only the secretary sees it. */
function buildPartiesCard(
  {sitting, item, parties, keepers, leaders}: AgendaItemPageData,
  {t}: PageViewerContextWithActor,
) {
  const own = sitting.recusals.filter(({itemId}) => itemId === item.id)
  const deals = !isMeetingOver(sitting.row) && (item.state === 'waiting' || item.state === 'open')
  const tabled = new Set(parseAnnex(item.annex).rows.map(([name]) => name))
  const others = parties.filter(({name}) => !tabled.has(name))
  return {
    inAnnex: parties.length > others.length ? t('offer.annex.concerns', {count: parties.length - others.length}) : null,
    parties: others.map(({name, officialId}) => ({name, note: officialId ? null : t('agenda.notOfficial')})),
    superiors: leaders.flatMap(({leaderId, officialId}) => {
      const seat = sitting.seats.find((each) => each.officialId === leaderId && each.counts)
      const party = parties.find((each) => each.officialId === officialId)
      if (!deals || !seat || !party || own.some(({memberId}) => memberId === seat.id)) return []
      return [t('room.perhapsSuperior', {name: seat.name, party: party.name})]
    }),
    recuse: deals ? `${agendaItemPath(item)}/recusals` : null,
    keepers: keepers
      .filter(({liftedAt}) => liftedAt === null)
      .map(({name, ground}) => t('agenda.keptByAnother', {name, ground: t(`meeting.ground.${ground}`)})),
    recusals: own.map((each) => {
      const name = sitting.seats.find(({id}) => id === each.memberId)?.name ?? ''
      const status = each.liftedAt !== null ? 'back' : each.kept === 1 ? 'kept' : 'out'
      const votes = {for: each.keepVotesFor ?? 0, of: each.keepVotesOf ?? 0}
      return {
        name,
        badge: {tone: status === 'out' ? 'attention' : 'neutral', label: t(`room.recusal.${status}`)},
        ground: t(`meeting.ground.${each.ground}`),
        way: t(`room.way.${each.way}`),
        note: each.note,
        votes: each.keepVotesFor === null ? null : t('room.keepVotes', votes),
        lift:
          deals && isRecusalActive(each) && !(each.way === 'found' && each.ground === 'party')
            ? confirmButton(
                {
                  action: `${agendaItemPath(item)}/recusals/${each.id}/lifting`,
                  label: t('room.lift.label'),
                  what: t('room.lift.what', {name}),
                },
                t,
              )
            : null,
      }
    }),
  }
}
