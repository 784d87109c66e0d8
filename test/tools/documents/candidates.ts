// Queries an office's database for records whose documents can serve as samples.
import {sql} from 'kysely'
import type {Deps} from '#core'
import {isDisciplinaryOrderKind} from '#modules/personnel/order/order.ts'
import type {TestAccountName} from '../../support/permissions/addresses.ts'
import {documentRouteVariants, findSampleRecordsForRoute} from './addresses.ts'

/** An HTTP request that may return a document. Candidates with the same `name` are alternatives for one sample. */
export type SampleCandidate = {
  name: string
  /** The route pattern, such as `/decisions/:id/print`. */
  pattern: string
  address: string
  reader: TestAccountName
  /**
   * The document types that this sample covers, as far as the database record shows. The names of the views and
   * templates used are added once the document is rendered.
   */
  kinds?: string[]
  /** The fields to post, for a document that is shown only once, in response to a form. */
  form?: Record<string, string>
}

type Db = Deps['db']

export const findSampleCandidates = async (db: Db, patterns: readonly string[]): Promise<SampleCandidate[]> => [
  ...(await Promise.all(patterns.map((pattern) => atAddress(db, pattern)))).flat(),
  ...(await requests(db)),
  ...(await orders(db)),
  ...(await docketSteps(db)),
]

const maxRecords = 20

async function atAddress(db: Db, pattern: string): Promise<SampleCandidate[]> {
  const [reader, query] = findSampleRecordsForRoute(pattern)
  const rows = query ? (await sql.raw<object>(`${query} limit ${maxRecords}`).execute(db)).rows : [{}]
  const paths = documentRouteVariants[pattern]?.map((variant) => pattern.replace(/[^/]+$/, variant)) ?? [pattern]
  return paths.flatMap((path) =>
    rows.flatMap((row) => {
      const columns = Object.entries(row).map(([name, value]): [string, string] => [name, String(value)])
      const filled = path.replace(/:\w+/g, (parameter) => columns.shift()?.[1] ?? parameter)
      if (filled.includes(':')) return []
      const address = columns.length > 0 ? `${filled}?${new URLSearchParams(columns)}` : filled
      return {name: sampleName(path), pattern, address, reader}
    }),
  )
}

/**
 * Derives a sample's name from its route. `/audit/plans/:id/print` gives `audit-plans-one`, to distinguish it from the
 * printed list of plans.
 */
const sampleName = (path: string) =>
  path
    .replace(/:\w+\/print$/, 'one')
    .replace(/\/(:\w+|print)/g, '')
    .slice(1)
    .replace(/[/?=]/g, '-')

/**
 * Lists the approval requests that can serve as sample printouts. Pending and decided requests are separate samples,
 * because a pending request's printout also includes the document to sign.
 */
async function requests(db: Db): Promise<SampleCandidate[]> {
  const rows = await db
    .selectFrom('decision')
    .select(['id', 'matter', 'state'])
    .where('state', 'in', ['open', 'approved', 'noted', 'ordered'])
    .orderBy('id')
    .execute()
  return rows.flatMap(({id, matter, state}) =>
    (['governor', 'head-of-office', 'hr-head'] as const).map((reader) => ({
      name: `request-${matter}${state === 'open' ? '-open' : ''}`,
      pattern: '/decisions/:id/print',
      address: `/decisions/${id}/print`,
      reader,
      kinds: [`request ${matter}`],
    })),
  )
}

async function orders(db: Db): Promise<SampleCandidate[]> {
  const rows = await db
    .selectFrom('personnelOrder')
    .select(['id', 'kind', 'salaryRoundId', 'number'])
    .where('origin', '=', 'own')
    .orderBy('id')
    .execute()
  const found: SampleCandidate[] = []
  for (const {id, kind, salaryRoundId, number} of rows.filter(({kind}) => !isDisciplinaryOrderKind(kind))) {
    const lines = await db
      .selectFrom('personnelOrderLine')
      .select('details')
      .where('orderId', '=', id)
      .limit(2)
      .execute()
    const features = [
      ...(lines.length > 1 && !salaryRoundId ? ['with-annex'] : []),
      ...(lines.some(({details}) => details && JSON.parse(details).limit) ? ['with-limits'] : []),
    ]
    found.push({
      name: number ? ['order', kind, ...features, ...(salaryRoundId ? ['of-round'] : [])].join('-') : 'order-draft',
      pattern: '/personnel/orders/:id/print',
      address: `/personnel/orders/${id}/print`,
      reader: 'hr-head',
      kinds: number ? [kind, ...features].map((name) => `order ${name}`) : [],
    })
  }
  return found
}

/**
 * Lists the documents of completed docket steps, from which sample documents are chosen. This covers disciplinary
 * orders too, because such an order is printed as the document of the step that created it.
 */
async function docketSteps(db: Db): Promise<SampleCandidate[]> {
  const allOrders = await db.selectFrom('personnelOrder').select(['id', 'kind']).execute()
  const steps = await db
    .selectFrom('docketStep')
    .select(['id', 'docketId', 'kind', 'details'])
    .where('paper', 'is not', null)
    .where('state', '=', 'done')
    .orderBy('id')
    .execute()
  return steps.map(({id, docketId, kind, details}) => {
    const made = allOrders.filter((order) => details.includes(order.id)).map((order) => order.kind)
    return {
      name: ['step', kind, ...made].join('-'),
      pattern: '/integrity/dockets/:id/steps/:step/paper',
      address: `/integrity/dockets/${docketId}/steps/${id}/paper`,
      reader: 'hr-head',
      kinds: [`step ${kind}`, ...made.map((name) => `order ${name}`)],
    }
  })
}
