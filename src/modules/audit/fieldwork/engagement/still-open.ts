// Lists the unfinished audits of earlier years, for the engagement list, the schedule and the overviews.
import type {Reader} from '#core'
import {loadPriorYearBacklogCard, type PageViewerContext} from '#web'
import {formatEngagementNumber} from './engagement.page.ts'
import {engagementPath, engagementsPath} from './engagement.ts'
import {type EngagementFilter, listEarlierOpenEngagements, listUnopenedPlanItems} from './engagement-list.store.ts'

/**
 * Lists the unfinished engagements of earlier years. With a `unitId`, also lists the items of that unit's previous
 * annual plan that were never opened.
 */
export const listUnfinishedEarlierAudits = (
  db: Reader,
  unitId: string | null,
  filter: EngagementFilter,
  reader: PageViewerContext,
) =>
  loadPriorYearBacklogCard(filter.year, reader, async () => {
    const {ability, t} = reader
    const year = filter.year - 1
    const [open, unopened] = await Promise.all([
      listEarlierOpenEngagements(db, ability, filter),
      unitId && !filter.state && !filter.officialId && !filter.agencyId ? listUnopenedPlanItems(db, unitId, year) : [],
    ])
    const itemOf = (row: (typeof open)[number]) => ({
      label: row.title,
      note: `${formatEngagementNumber(row, t)} · ${row.agencyName} · ${t(`engagement.state.${row.state}`)}`,
      href: engagementPath(row.id),
    })
    return [
      ...open.filter((row) => row.reportSubmittedOn === null).map(itemOf),
      ...unopened.map(({what, agencyName: agency}) => ({
        label: what,
        note: `${t('list.ofYear', {year})} · ${t('schedule.notOpened', {agency})}`,
        href: `${engagementsPath}?year=${year}#unopened`,
      })),
      ...open.filter((row) => row.reportSubmittedOn !== null).map(itemOf),
    ]
  })
