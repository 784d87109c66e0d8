// The columns by which the list of tort cases can be sorted and counted.
import type {FormerListSource, ListColumn} from '#services/lists'
import type {PageViewerContext} from '#web'
import {getTortClosedOrDueDate, type TortListPageData, tortBadge, tortDateHeading} from './tort.page.ts'
import type {TortSummary} from './tort.store.ts'

const stepsInOrder: readonly NonNullable<TortSummary['next']>[] = [
  'report',
  'committee',
  'inquiry',
  'ruling',
  'sending',
  'opinion',
  'order',
  'payment',
  'closing',
]

export function tortListSource(
  {torts, closed, withClosed, agencies}: TortListPageData,
  {today, t}: PageViewerContext,
): FormerListSource<TortSummary> {
  const nextStep: ListColumn<TortSummary> = {
    name: 'next',
    label: t('tort.list.next'),
    value: ({next}) => next && t(`tort.next.${next}`),
    order: stepsInOrder.map((step) => t(`tort.next.${step}`)),
  }
  return {
    columns: [
      {name: 'name', label: t('finding.one'), value: (tort) => tort.title, sortOnly: true},
      {
        name: 'agency',
        label: t('followUp.column.agency'),
        value: (tort) => tort.agencyId,
        valueLabel: (id) => agencies.get(id)?.name ?? t('layout.none'),
      },
      ...(closed ? [] : [nextStep]),
      {
        name: 'day',
        label: t(tortDateHeading({closed, withClosed})),
        kind: 'day',
        value: getTortClosedOrDueDate,
      },
      ...(['amount', 'recovered', 'outstanding'] as const).map(
        (name): ListColumn<TortSummary> => ({
          name,
          label: t(`tort.list.${name}`),
          kind: 'money',
          value: (tort) => tort[name],
          sortOnly: true,
          summed: true,
        }),
      ),
      {
        name: 'state',
        label: t('followUp.column.state'),
        value: (tort) => tortBadge(tort, today, t).label,
        order: ['waiting', 'open', 'late', 'closed'].map((state) => t(`tort.state.${state}`)),
      },
    ],
    readAll: () => torts,
  }
}
