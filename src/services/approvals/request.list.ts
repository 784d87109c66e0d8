// The lists of the approval requests that the reader's office has submitted, and of those that the reader has signed.
import {approverOffices, hasOfficeRole, hasRole} from '#core'
import {
  defineList,
  type ListColumn,
  type ListRequest,
  notApplicable,
  type OpenedList,
  translatedCodes,
} from '#services/lists'
import {daysBetween} from '#thai'
import {approvalOutcomeBadgeTones, decisionStateBadge, decisionStates, signerChangesBadge} from './decision.page.ts'
import {decisionPath, loadApprovalKinds} from './decision.ts'
import {buildInboxTabs, type InboxRow, inboxListPath} from './inbox.page.ts'
import {listOfficeRequests, listRequestsSignedBy} from './inbox.store.ts'

type Column = ListColumn<InboxRow>

async function buildCommonColumns({deps, t}: ListRequest): Promise<Column[]> {
  const kinds = await loadApprovalKinds(deps.modules)
  const describeMatter = (matter: string) => {
    const kind = kinds.get(matter)
    return kind ? t(kind.label) : matter
  }
  return [
    {name: 'title', label: t('decision.list.title'), value: (row) => row.title, sortOnly: true, width: 'wide'},
    {
      name: 'kind',
      label: t('decision.list.kind'),
      value: (row) => row.matter,
      valueLabel: describeMatter,
      under: 'title',
    },
    {name: 'proposedBy', label: t('decision.list.from'), value: (row) => row.proposedByName, width: 'wide'},
    {name: 'proposedOn', label: t('decision.date.field'), kind: 'day', value: (row) => row.proposedOn},
  ]
}

/** @param read lists the rows after a cursor, and one more than the limit if there are more */
function buildSource(
  {caller, t}: ListRequest,
  name: 'proposed' | 'signed',
  read: (after: string | null, limit: number) => Promise<InboxRow[]>,
) {
  return {
    title: t('decision.nav'),
    readAll: () => read(null, Number.MAX_SAFE_INTEGER - 1),
    async readPage({after = null}, limit) {
      const found = await read(after, limit)
      const last = found.length > limit ? found[limit - 1] : undefined
      const isWhole = after === null && !last
      return {
        rows: found.slice(0, limit),
        next: last ? {after: last.stepId ?? last.id} : null,
        total: isWhole ? found.length : null,
      }
    },
    href: ({id}) => decisionPath(id),
    page: () => ({
      lead: t(`decision.list.${name}Lead`),
      tabs: buildInboxTabs(name, caller, t),
      empty: {why: t(`decision.list.${name}None`), todo: t(`decision.list.${name}NoneTodo`)},
    }),
  } satisfies Omit<OpenedList<InboxRow>, 'columns'>
}

// The titles of secret requests are among the rows, so these lists have neither a workbook nor a search box.
const proposedRequestList = defineList<InboxRow>({
  path: inboxListPath('proposed'),
  title: 'decision.list.proposedMany',
  allows: () => true,
  isGrouped: true,
  exports: false,
  area: 'office',
  reports: [
    {
      title: 'decision.reports.waiting',
      query: {'is.state': 'open', countBy: 'at,daysWaiting:band'},
      keywords: 'รอลงนาม รอพิจารณา ค้าง แฟ้มเสนอ signature pending',
      // What waits for the governor is in his inbox, and not among his own proposals.
      allows: (_, actor) => hasOfficeRole(actor) && !hasRole(actor, 'governor', 'deputy-governor', 'front-office'),
    },
  ],
  async open(request) {
    const {deps, ability, today, t} = request
    const findChangesBadge = ({state, names = null}: InboxRow) => signerChangesBadge({state, names}, t)
    const waitingSince = (row: InboxRow) => (row.office ? (row.sinceOn ?? row.proposedOn) : null)
    const columns: Column[] = [
      ...(await buildCommonColumns(request)),
      {
        name: 'at',
        label: t('decision.list.at'),
        value: (row) => row.office ?? notApplicable,
        ...translatedCodes(approverOffices, 'decision.office', t),
      },
      {
        name: 'since',
        label: t('decision.list.waitingSince'),
        kind: 'day',
        value: (row) => waitingSince(row) ?? notApplicable,
        under: 'at',
      },
      {
        name: 'daysWaiting',
        label: t('decision.list.daysWaiting'),
        kind: 'number',
        value: (row) => (row.office ? daysBetween(waitingSince(row) ?? today, today) : notApplicable),
        sortOnly: true,
        averagedOnly: true,
        bands: [4, 8, 16, 31],
      },
      {
        name: 'state',
        label: t('decision.list.state'),
        // A request that the signer corrected by hand is stored as recalled, although it was signed.
        value: (row) => findChangesBadge(row)?.label ?? row.state,
        ...translatedCodes(decisionStates, 'decision.state', t),
        tone: (row) => (findChangesBadge(row) ?? decisionStateBadge(row.state, t)).tone,
      },
      {
        name: 'closedOn',
        label: t('decision.list.closedOn'),
        kind: 'day',
        value: (row) => row.closedOn ?? notApplicable,
      },
    ]
    return {
      ...buildSource(request, 'proposed', (after, limit) => listOfficeRequests(deps.db, ability, after, limit)),
      columns,
      shown: ['title', 'kind', 'proposedBy', 'proposedOn', 'at', 'since', 'state'],
      notes: [t('decision.list.onlyOwn')],
      uncounted: {
        column: 'state',
        label: t('decision.list.uncounted'),
        test: ({state}) => state === 'withdrawn' || state === 'recalled',
      },
    }
  },
})

const signedRequestList = defineList<InboxRow>({
  path: inboxListPath('signed'),
  title: 'decision.list.signed',
  allows: () => true,
  isGrouped: true,
  exports: false,
  async open(request) {
    const {deps, actor, ability, t} = request
    function buildBadge({outcome, state, names = null}: InboxRow) {
      const changed = signerChangesBadge({state, names}, t)
      if (changed && (!outcome || outcome === 'approve')) return changed
      if (outcome) return {tone: approvalOutcomeBadgeTones[outcome], label: t(`decision.outcome.${outcome}`)}
      return decisionStateBadge(state, t)
    }
    const signer = {accountId: actor.accountId ?? '', ability}
    const columns: Column[] = [
      ...(await buildCommonColumns(request)),
      {
        name: 'office',
        label: t('decision.list.signedAs'),
        value: (row) => row.office,
        ...translatedCodes(approverOffices, 'decision.office', t),
      },
      {
        name: 'outcome',
        label: t('decision.list.state'),
        value: (row) => buildBadge(row).label,
        tone: (row) => buildBadge(row).tone,
        remarks: (row) => [Number(row.onPaper) === 1 && t('decision.list.fromPaper')],
      },
      {name: 'signedOn', label: t('paperRecord.field.doneOn'), kind: 'day', value: (row) => row.signedOn ?? null},
    ]
    return {
      ...buildSource(request, 'signed', (after, limit) => listRequestsSignedBy(deps.db, signer, after, limit)),
      columns,
    }
  },
})

export const lists = [proposedRequestList, signedRequestList]
