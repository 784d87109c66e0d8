import type {Translate} from '#core'
import type {FileView} from '#services/files'
import {formatDay, type Lang} from '#thai'
import {buildStageProgress, fact} from '#web'
import {
  isWithdrawableNote,
  type MatterState,
  matterCrumbs,
  matterNumber,
  matterStateBadge,
  noteWithdrawalPath,
} from './matter.ts'
import type {MatterPageContext, MatterSection} from './section.ts'
import type {MatterNoteTable, MatterTable} from './tables.ts'

export const formatMatterLocation = ({
  spot,
  subdistrict,
  district,
}: Pick<MatterTable, 'spot' | 'subdistrict' | 'district'>): string =>
  [spot, subdistrict && `ตำบล${subdistrict}`, district && `อำเภอ${district}`].filter(Boolean).join(' ')

type MatterPageData = {
  added: Awaited<ReturnType<MatterSection>>[]
  /** The notes to show. For a note of a joined matter, `from` is that matter's number. */
  notes: (MatterNoteTable & {from?: string})[]
  files: FileView[]
  noteFiles: Map<string, FileView[]>
}

const agencyStages: MatterState[] = ['new', 'sent', 'answered', 'checked', 'closed']
const centreStages: MatterState[] = ['new', 'ours', 'closed']

/**
 * Builds a matter's progress indicator. The agency stages appear only while the matter is in one of them, because many
 * matters never go to an agency.
 */
function matterStages({state, receivedOn, closedOn}: MatterTable, lang: Lang, t: Translate) {
  const days: Partial<Record<MatterState, string | null>> = {new: receivedOn, closed: closedOn}
  return buildStageProgress(centreStages.includes(state) ? centreStages : agencyStages, state, (stage) => {
    const day = days[stage]
    return {label: t(`matter.stage.${stage}`), on: day ? formatDay(day, lang, 'short') : null}
  })
}

export function matterPage(
  {matter, may, lang, t}: MatterPageContext,
  {added, notes, files, noteFiles}: MatterPageData,
) {
  const fieldFact = (name: string, value: string | null) => (value ? [fact(t(`matter.field.${name}`), value)] : [])
  const day = (name: 'receivedOn' | 'firstReceivedOn' | 'toldOn' | 'firstToldOn' | 'closedOn') =>
    fieldFact(name, matter[name] && formatDay(matter[name], lang, 'long'))
  const links = added.flatMap(({ways: links = []}) => links)
  const panels = (place: 'top' | 'main' | 'aside') => added.flatMap((each) => each[place] ?? [])
  const {id, state, outcome, what} = matter
  const [list] = matterCrumbs(matter, t)
  const number = matterNumber(matter)
  return {
    id,
    number,
    state,
    outcome,
    title: t('matter.title', {number}),
    crumbs: [...(list ? [list] : []), {label: number, href: null}],
    lead: matter.title,
    badge: matterStateBadge(matter, t),
    urgent: matter.urgent === 1,
    what,
    files,
    stages: matterStages(matter, lang, t),
    next: links.filter(({next}) => next),
    otherWays: links.filter(({next}) => !next).map((link) => ({...link, icon: 'pencil'})),
    sections: {top: panels('top'), main: panels('main'), aside: panels('aside')},
    notes: notes
      .toSorted((one, other) => (one.id < other.id ? 1 : -1))
      .map(({id, kind, onDay, words: text, recordedByName, from}) => ({
        kind,
        what: from ? t('matter.addedIn', {number: from}) : t(`matter.kind.${kind}`),
        onDay,
        words: text,
        by: recordedByName,
        withdraw: may.keep && isWithdrawableNote(kind) ? noteWithdrawalPath(matter.id, id) : null,
        files: noteFiles.get(id) ?? [],
      })),
    facts: [
      ...day('receivedOn'),
      ...day('firstReceivedOn'),
      ...day('firstToldOn'),
      ...fieldFact('channel', matter.channel),
      ...fieldFact('nature', t(`matter.nature.${matter.nature}`)),
      ...fieldFact('topic', matter.topic),
      ...fieldFact('importance', matter.importance),
      ...fieldFact('spot', formatMatterLocation(matter)),
      ...day('toldOn'),
      ...day('closedOn'),
    ],
  }
}
