// The penalties in the disciplinary cases that the user may read, with a row for each order.
import {penalties} from '#modules/committee'
import {agencyColumn, unitDirectory} from '#modules/personnel'
import {defineList, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {disciplinaryCasesPath, docketPath, penaltiesPath} from '../docket/docket.ts'
import {canListDockets} from '../docket/tabs.ts'
import {complaintRecordsStartDateSource} from '../records-begin.store.ts'
import {listOrderedPenalties, type OrderedPenalty} from './penalty.store.ts'

export const penaltyList = defineList<OrderedPenalty>({
  path: penaltiesPath,
  title: 'dockets.penalties.title',
  allows: canListDockets,
  isGrouped: true,
  exports: false,
  area: 'complaints',
  recordsBegin: createStartDateFinder(complaintRecordsStartDateSource),
  reports: [
    {
      title: 'dockets.reports.penaltiesByYear',
      query: {countBy: 'penalty,orderedOn'},
      keywords: `ลงโทษ โทษทางวินัย ${penalties.join(' ')} discipline punishment dismissal`,
    },
  ],
  open: async ({deps: {db}, ability, t}) => ({
    columns: [
      // The link to a group would put the person's name in an address.
      {name: 'accused', label: t('docket.accused'), value: ({who}) => who.name, sortOnly: true},
      {
        name: 'reference',
        label: t('docket.field.reference'),
        value: ({docket}) => docket.reference,
        sortOnly: true,
        width: 'nowrap',
      },
      agencyColumn<OrderedPenalty>(await unitDirectory(db), ({who}) => who.agencyId, t),
      {name: 'penalty', label: t('dockets.penalties.penalty'), value: (row) => row.penalty, order: penalties},
      {name: 'orderedOn', label: t('dockets.penalties.orderedOn'), kind: 'day', value: (row) => row.orderedOn},
      {
        name: 'standing',
        label: t('dockets.penalties.standing'),
        value: ({stands}) => (stands ? 'stands' : 'setAside'),
        ...translatedCodes(['stands', 'setAside'], 'dockets.penalties.state', t),
      },
    ],
    readAll: () => listOrderedPenalties(db, ability),
    href: ({docket}) => docketPath(docket.id),
    isSecret: true,
    uncounted: {column: 'standing', label: t('dockets.penalties.uncounted'), test: ({stands}) => !stands},
    notes: [t('dockets.list.onlyReadable')],
    page: () => ({above: [{label: t('docket.cases'), href: disciplinaryCasesPath}]}),
  }),
})
