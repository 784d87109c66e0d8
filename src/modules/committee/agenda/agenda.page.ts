// The agenda in its five parts, as the page of a meeting shows it.
import type {PageViewerContextWithActor} from '#web'
import {buildOneClickButton} from '../meeting/instant-button.ts'
import {isMeetingOver, meetingPath} from '../meeting/meeting.ts'
import type {FullMeetingData} from '../meeting/meeting-file.ts'
import {agendaItemBadge, describeItemOutcome, findPendingMinutesConfirmationPath} from '../meeting/now.page.ts'
import {formatPageRange} from '../pack/pack.ts'
import type {AgendaItemTable, MinutesTable} from '../tables.ts'
import {agendaItemPath, agendaParts} from './agenda-item.ts'
import {
  enclosurePageAnchor,
  enclosureReaderPath,
  formatItemPageRanges,
  getPageLabelsUnlessWithdrawn,
} from './pack-page.ts'
import {formatWithheldItemsNote} from './withheld-item.ts'

export function buildAgendaSections(
  file: FullMeetingData,
  unconfirmed: readonly MinutesTable[],
  canEdit: boolean,
  reader: PageViewerContextWithActor,
) {
  const {row} = file
  const changes = canEdit && !isMeetingOver(row)
  const sections = agendaParts.map((part) => ({
    part,
    name: reader.t(`agenda.part.${part}`),
    add: changes ? `${meetingPath(row.id)}/items/new?part=${part}` : null,
    withheld: formatWithheldItemsNote(file.withheld, reader.t, Number(part)),
    items: file.items
      .filter((item) => item.part === Number(part) && (item.state !== 'withdrawn' || item.toldOn !== null))
      .map((item) => ({
        ...buildItemRow(file, item, canEdit, reader),
        confirm: findPendingMinutesConfirmationPath(file, item, unconfirmed),
      })),
  }))
  return sections.map((each) => ({...each, isShown: changes || each.items.length > 0 || Boolean(each.withheld)}))
}

function buildItemRow(file: FullMeetingData, item: AgendaItemTable, canEdit: boolean, {t}: PageViewerContextWithActor) {
  const path = agendaItemPath(item)
  const parties = file.recusals.filter(
    ({itemId, liftedAt, kept}) => itemId === item.id && liftedAt === null && kept === 0,
  )
  return {
    id: item.id,
    href: path,
    place: file.numbers.get(item.id) ?? '',
    title: item.title,
    kind: item.kind ? t(`agenda.kind.${item.kind}`) : null,
    secrecy: item.secrecy === 'open' ? null : t(`agenda.secrecy.${item.secrecy}`),
    badge: item.state === 'waiting' ? null : agendaItemBadge(item.state, t),
    outcome: describeItemOutcome(file, item.id, t),
    ...formatItemPageRanges(item, file.pageLabels),
    papers: file.files
      .filter(({itemId}) => itemId === item.id)
      .map((paper) => ({
        ...paper,
        packPages: formatPageRange(getPageLabelsUnlessWithdrawn(item, file.pageLabels).get(paper.id)),
        reader: enclosureReaderPath(item, paper.id),
        firstPage: `${path}#${enclosurePageAnchor(paper.id, 0)}`,
      })),
    minutes: file.minutesLinks.get(item.id) ?? null,
    out: canEdit && parties.length > 0 ? t('agenda.out', {count: parties.length}) : null,
    moves: (canEdit && file.row.state === 'draft' ? moveDirections(file, item) : []).map((to) =>
      buildOneClickButton({action: `${path}/place`, label: t(`agenda.move.${to}`), hidden: {to}}, t),
    ),
  }
}

/** Lists the directions in which an item can move within its part of the agenda. */
function moveDirections({items}: FullMeetingData, {id, part}: AgendaItemTable): ('up' | 'down')[] {
  const siblings = items.filter((item) => item.part === part && item.state !== 'withdrawn')
  return [
    ...(siblings.at(0)?.id === id ? [] : ['up' as const]),
    ...(siblings.at(-1)?.id === id ? [] : ['down' as const]),
  ]
}
