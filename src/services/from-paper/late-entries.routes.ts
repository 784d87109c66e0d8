// The auditors' list of all that was recorded after its day.
import {type Ability, canSome, type Deps, recordKinds, type Translate} from '#core'
import {type Disclosed, disclosedNames, eventText, withDisclosure} from '#services/history'
import {plainList} from '#services/lists'
import {daysBetween} from '#thai'
import {type Ctx, type PageReader, queryOf, withQuery} from '#web'
import {lateEntries} from './paper-record.store.ts'
import {lateEntriesPath, type PaperRecordTable, paperAct} from './paper-record.ts'

type Range = {offset: number; limit: number; over: number}

/** The list can be narrowed to gaps of more than so many days. */
const gaps = [0, 7, 30]
const chosenGap = (ctx: Ctx): number => gaps.find((days) => String(days) === queryOf(ctx).over) ?? 0
const gapOf = ({doneOn, recordedOn}: PaperRecordTable): number => daysBetween(doneOn, recordedOn)

/** Hidden entries are left out before the list is cut into pages, since a short page would give them away. */
async function entriesFor(deps: Deps, ability: Ability, {offset, limit, over}: Range) {
  const found: Disclosed<PaperRecordTable>[] = []
  for await (const batch of lateEntries(deps.db, ability)) {
    const entries = batch.filter((entry) => gapOf(entry) > over)
    found.push(...(await withDisclosure(deps, ability, entries)))
    if (found.length - offset >= limit) break
  }
  return found.slice(offset, offset + limit)
}

const actText = async ({modules}: Deps, act: string, t: Translate): Promise<string> =>
  modules.some(({paperActs}) => paperActs?.[act]) ? t((await paperAct(modules, act)).label) : eventText(act, t)

/** Of a record that the auditor may not read he learns the kind, the days and who typed it, but not which it is. */
async function listed(deps: Deps, {ability, lang, t}: PageReader, range: Range) {
  const entries = await entriesFor(deps, ability, range)
  const names = await disclosedNames(deps, entries, lang)
  const items = entries.map(async ({access, ...entry}) => {
    const days = {doneOn: entry.doneOn, recordedOn: entry.recordedOn, days: gapOf(entry)}
    if (access === 'secret') {
      const labels = {name: t('paperRecord.secret'), under: t('paperRecord.askGovernor')}
      return {href: '', ...labels, ...days, recordedBy: t('paperRecord.withheld'), hasScan: null}
    }
    const isOpen = access === 'open'
    const kind = recordKinds(deps).get(entry.subject)
    const act = isOpen ? await actText(deps, entry.act, t) : t('paperRecord.closed')
    return {
      href: (isOpen && kind?.href?.(entry.subjectId)) || '',
      name: (isOpen && names.get(entry.subjectId)) || t(kind?.label ?? 'paperRecord.one'),
      under: entry.withdrawnOn ? t('paperRecord.withdrawnOn', {act, day: entry.withdrawnOn}) : act,
      ...days,
      recordedBy: entry.recordedByName,
      // the scan of any other late entry is with its record
      hasScan: entry.fromPaper ? entry.scans !== '[]' : null,
    }
  })
  return Promise.all(items)
}

export const lateList = (deps: Deps) =>
  plainList(deps, {
    path: lateEntriesPath,
    messages: 'paperRecord',
    lead: 'paperRecord.lead',
    allows: (ability) => canSome(ability, 'list', 'PaperRecord'),
    items: (reader, range, ctx) => listed(deps, reader, {...range, over: chosenGap(ctx)}),
    place: ({t}, _, ctx) => ({
      tabsLabel: t('paperRecord.column.days'),
      tabs: gaps.map((days) => ({
        label: t(days === 0 ? 'paperRecord.anyGap' : 'paperRecord.gapOver', {days}),
        href: withQuery(lateEntriesPath, {over: days || null}),
        current: days === chosenGap(ctx),
      })),
    }),
    columns: [
      {label: 'paperRecord.column.doneOn', of: (it) => it.doneOn, isDay: true, as: 'nowrap'},
      {label: 'paperRecord.column.recordedOn', of: (it) => it.recordedOn, isDay: true, as: 'nowrap'},
      {label: 'paperRecord.column.days', of: (it) => String(it.days), as: 'number'},
      {label: 'paperRecord.column.recordedBy', of: (it) => it.recordedBy},
      {
        label: 'paperRecord.column.scan',
        of: (it, {t}) =>
          it.hasScan === null ? t('paperRecord.seeRecord') : t(it.hasScan ? 'layout.yes' : 'layout.no'),
      },
    ],
    perPage: 50,
    exportEvent: {type: 'paper.record.exported', subject: 'PaperRecord'},
  })
