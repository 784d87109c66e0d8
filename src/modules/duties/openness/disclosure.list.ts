// The items of an openness year, with their public addresses and the assessor's scores.
import {defineList} from '#services/lists'
import {dutyItemPath} from '../duty.ts'
import {type DutyYearContext, requireDutyYear} from '../year/load.ts'
import {listItemsWithDisclosures} from './disclosure.store.ts'
import {disclosuresPath, publicDisclosurePath} from './disclosure.ts'

type Row = Awaited<ReturnType<typeof listItemsWithDisclosures>>[number]

const isPublished = ({latest}: Row) => latest?.state === 'standing'

export const disclosureList = defineList<Row, DutyYearContext & {site: string}>({
  path: disclosuresPath(':id'),
  title: 'openness.way.addresses',
  allows: () => true,
  load: async (ctx, deps) => ({
    ...(await requireDutyYear(ctx, deps, 'read', 'openness')),
    site: deps.config.publicUrl ?? `${ctx.protocol}://${ctx.host}`,
  }),
  isGrouped: false,
  exports: true,
  open({deps, t}, {duty, above, site}) {
    const named = (name: string) => ({name, label: t(`dutyItem.field.${name}`)})
    const addressOf = (row: Row) =>
      isPublished(row) ? site + publicDisclosurePath(duty.fiscalYear, row.item.code) : null
    return {
      columns: [
        {
          ...named('title'),
          kind: 'number',
          value: ({item}) => item.position,
          text: ({item}) => `${item.code} ${item.title}`,
          // A second line may be cut short, and people copy this address.
          remarks: (row) => [addressOf(row)],
          width: 'widest',
        },
        {...named('url'), value: addressOf, sortOnly: true},
        {
          ...named('state'),
          value: ({latest}) => t(`openness.state.${latest?.state ?? 'none'}`),
          tone: (row) => (isPublished(row) ? 'good' : 'neutral'),
        },
        {...named('publishedOn'), kind: 'day', value: (row) => (isPublished(row) && row.latest?.publishedOn) || null},
        {...named('score'), kind: 'number', value: ({score}) => score?.score ?? null},
        {...named('finalScore'), kind: 'number', value: ({score}) => score?.finalScore ?? null},
      ],
      readAll: async () =>
        (await listItemsWithDisclosures(deps.db, duty.id)).filter(
          (row) => row.item.state !== 'dropped' || isPublished(row),
        ),
      shown: ['title', 'state', 'publishedOn', 'score', 'finalScore'],
      href: ({item}) => dutyItemPath(item.id),
      page: () => ({above, lead: t('openness.lead.addresses'), empty: {why: t('openness.public.none')}}),
    }
  },
})
