// The agenda in its five parts, as the page of a meeting shows it.
import type {PersonalReader} from '#web'
import {isOver, meetingPath} from '../meeting/meeting.ts'
import type {MeetingFile} from '../meeting/meeting-file.ts'
import {confirmationOf, itemBadge, outcomeOf} from '../meeting/now.page.ts'
import {press} from '../meeting/press.ts'
import {pageRange} from '../pack/pack.ts'
import type {AgendaItemTable, MinutesTable} from '../tables.ts'
import {itemPath, parts} from './agenda-item.ts'
import {itemPages, labelsFor, pageAnchor} from './pack-page.ts'
import {withheldIn} from './withheld-item.ts'

export function agendaOf(
  file: MeetingFile,
  unconfirmed: readonly MinutesTable[],
  canEdit: boolean,
  reader: PersonalReader,
) {
  const {row} = file
  const changes = canEdit && !isOver(row)
  return parts.map((part) => ({
    part,
    name: reader.t(`agenda.part.${part}`),
    add: changes ? `${meetingPath(row.id)}/items/new?part=${part}` : null,
    withheld: withheldIn(file.withheld, reader.t, Number(part)),
    items: file.items
      .filter((item) => item.part === Number(part) && (item.state !== 'withdrawn' || item.toldOn !== null))
      .map((item) => ({...rowOf(file, item, canEdit, reader), confirm: confirmationOf(file, item, unconfirmed)})),
  }))
}

function rowOf(file: MeetingFile, item: AgendaItemTable, canEdit: boolean, {t}: PersonalReader) {
  const path = itemPath(item)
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
    badge: item.state === 'waiting' ? null : itemBadge(item.state, t),
    outcome: outcomeOf(file, item.id, t),
    ...itemPages(item, file.pageLabels),
    papers: file.files
      .filter(({itemId}) => itemId === item.id)
      .map((paper) => ({
        ...paper,
        packPages: pageRange(labelsFor(item, file.pageLabels).get(paper.id)),
        firstPage: `${path}#${pageAnchor(paper.id, 0)}`,
      })),
    minutes: file.minutesLinks.get(item.id) ?? null,
    out: canEdit && parties.length > 0 ? t('agenda.out', {count: parties.length}) : null,
    moves: (canEdit && file.row.state === 'draft' ? moveDirections(file, item) : []).map((to) =>
      press({action: `${path}/place`, label: t(`agenda.move.${to}`), hidden: {to}}, t),
    ),
  }
}

/** Lists the directions in which an item can move within its part of the agenda. */
function moveDirections({items}: MeetingFile, {id, part}: AgendaItemTable): ('up' | 'down')[] {
  const beside = items.filter((item) => item.part === part && item.state !== 'withdrawn')
  return [...(beside.at(0)?.id === id ? [] : ['up' as const]), ...(beside.at(-1)?.id === id ? [] : ['down' as const])]
}
