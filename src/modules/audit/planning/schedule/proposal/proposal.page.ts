import type {Translate} from '#core'
import {fullName} from '#thai'
import type {FormModel, PageViewerContext} from '#web'
import {buildMissingHolidaysNotices, formatMonths, type ScheduleData} from '../schedule.page.ts'
import {newSlotPath, type SlotPlacement} from '../slot.ts'
import {buildScheduleTimeline} from '../timeline/timeline.page.ts'
import {type ScheduleTimelineEntry, type ScheduleTimelineView, slotToTimelineEntry} from '../timeline/timeline.ts'
import {formatDateSpan, listFiscalYearMonths} from '../working-time.ts'
import {
  type ScheduleProposal,
  type ScheduleProposalItem,
  type ScheduleProposalReason,
  sumPersonDays,
} from './proposal.ts'
import type {NamedSchedulableWork} from './scheduling-input.ts'

const workAnchor = (what: string): string => what.replace('.', '-')

/** Returns the auditors' names by id, and a function that puts the reasons of a proposal into sentences. */
export function createProposalTexts(
  read: ScheduleData,
  items: readonly ScheduleProposalItem<NamedSchedulableWork>[],
  t: Translate,
) {
  const names = new Map([
    ...read.slots.map(({officialId, name}) => [officialId, name] as const),
    ...read.auditors.map((row) => [row.id, fullName(row)] as const),
  ])
  const titles = new Map([
    ...read.slots.map(slotToTimelineEntry).map(({what, title}) => [what, title] as const),
    ...items.map(({work}) => [work.what, work.title] as const),
  ])
  const sentenceOf = ({kind, officialId = '', what = '', bar, values}: ScheduleProposalReason) =>
    t(`proposal.reason.${kind}`, {
      name: names.get(officialId) ?? '',
      title: titles.get(what) ?? t('engagement.one'),
      bar: bar ? t(bar.key, bar.values) : '',
      ...values,
    })
  return {names, explain: (reasons: readonly ScheduleProposalReason[]) => [...new Set(reasons.map(sentenceOf))]}
}

/**
 * Builds the page that previews the proposed schedule, with the reasons for each item and the work that does not fit.
 */
export function scheduleProposalPage(
  read: ScheduleData,
  {items, unfit}: ScheduleProposal<NamedSchedulableWork>,
  form: FormModel,
  view: ScheduleTimelineView,
  reader: PageViewerContext,
) {
  const {t, lang} = reader
  const {names, explain} = createProposalTexts(read, items, t)
  const described = (work: NamedSchedulableWork, reasons: ScheduleProposalReason[]) => ({
    what: work.what,
    title: work.title,
    about: [
      work.agencyName,
      t(`proposal.rank.${work.isOrdered ? 'ordered' : (work.level ?? 'none')}`),
      ...(work.months ? [t('proposal.months', {months: formatMonths(work.months, t)})] : []),
    ].join(' · '),
    reasons: explain(reasons),
  })
  const daysOf = (slot: SlotPlacement) =>
    `${formatDateSpan(slot, lang)} (${t('engagement.fact.days', {count: slot.personDays})})`
  return {
    notices: buildMissingHolidaysNotices(listFiscalYearMonths(read.year), read.calendar, t),
    timeline: buildScheduleTimeline(read, buildPreviewEntries(read, items), view, reader),
    heading: t('proposal.heading', {count: items.length}),
    items: items.map(({work, cuts, additions, needs, reasons}, at) => ({
      ...described(work, [...reasons, ...needs.map((what) => ({kind: 'needs', what}))]),
      anchor: workAnchor(work.what),
      tick: form.fields.items?.options[at] ?? null,
      personDays: sumPersonDays(additions),
      needs,
      cuts: cuts.map(({slot, remains}) => ({
        id: slot.id,
        remains,
        text: t(remains.length > 0 ? 'proposal.cut' : 'proposal.removed', {
          name: names.get(slot.officialId) ?? '',
          before: daysOf(slot),
          after: remains.map(daysOf).join(', '),
        }),
      })),
      additions: additions.map((slot) => ({...slot, text: `${names.get(slot.officialId)} ${daysOf(slot)}`})),
    })),
    unfit: unfit.map(({work, missing, reasons}) => ({
      ...described(work, reasons),
      missing,
      place: newSlotPath(read.year, work.what),
    })),
  }
}

function buildPreviewEntries(
  {slots}: ScheduleData,
  items: readonly ScheduleProposalItem<NamedSchedulableWork>[],
): ScheduleTimelineEntry[] {
  const cutIds = new Set(items.flatMap(({cuts}) => cuts.map(({slot}) => slot.id)))
  return [
    ...slots.filter(({id}) => !cutIds.has(id)).map((slot) => ({...slotToTimelineEntry(slot), drag: null})),
    ...items.flatMap(({work: {what, title, agencyName}, cuts, additions}) => {
      const href = `#${workAnchor(what)}`
      const as = (kind: ScheduleTimelineEntry['kind']) => (slot: SlotPlacement) => ({
        ...slot,
        kind,
        what,
        title,
        agencyName,
        href,
        workHref: href,
        drag: null,
      })
      return [
        ...cuts.map(({slot}) => slot).map(as('vacated')),
        ...cuts.flatMap(({remains}) => remains).map(as('placed')),
        ...additions.map(as('proposed')),
      ]
    }),
  ]
}
