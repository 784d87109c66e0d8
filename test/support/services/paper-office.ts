import type {ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {type Caller, type Deps, transact} from '#core'
import {demo as nameOffice} from '#example/settings.ts'
import {findAccountActor} from '#services/accounts'
import {listDecisionSteps, submitForApproval} from '#services/approvals'
import {confirmMandate, recordMandate} from '#services/mandates'
import type {NewMandate} from '#services/mandates/mandate.fields.ts'
import type {TestResponse} from '../app.ts'
import {setUpAuditOffice, type TestPersonWithClient} from '../modules/audit/audit-office.ts'
import {createFakePurchases} from '../modules/audit/purchases.ts'
import {sampleFileBytes} from './files.ts'

type Proposed = {by?: TestPersonWithClient; route?: string; matter?: string; unit?: string; amount?: number | null}

/** Sets up the audit office with a clerk who submits fake purchases for approval. The governor is the only approver. */
export async function setUpApprovalOffice(t: ExecutionContext, options: {today?: string} = {}) {
  const bought = createFakePurchases()
  const office = await setUpAuditOffice(t, {...options, modules: [...modules, bought.slice]})
  const {deps, id, staff} = office
  await nameOffice(deps)
  const clerk = await staff(null, 'เสมียนตรา')
  const home = id('สำนักงานจังหวัดมุกดาหาร')
  return {
    ...office,
    bought,
    clerk,
    home,
    /** Submits a purchase for approval, and returns the approval request's path. */
    async proposed({by = clerk, route = 'governor', matter = 'purchase', unit = home, amount = null}: Proposed = {}) {
      const subjectId = bought.make(unit, amount)
      const caller = await loadCurrentCaller(deps, by)
      const made = await transact(deps, caller, (tx) =>
        submitForApproval(tx, deps, {matter, subjectId, route, note: 'โปรดพิจารณาภายในสัปดาห์นี้'}),
      )
      return `/decisions/${made}`
    },
    /**
     * Records an order that gives the user `whom` signing authority, and returns its id. The order is entered by `by`,
     * who defaults to the governor. It takes effect at once, unless it needs a second person's confirmation.
     */
    async mandate(
      whom: TestPersonWithClient,
      input: Partial<NewMandate> = {},
      by: TestPersonWithClient = office.governor,
    ): Promise<string> {
      const caller = await loadCurrentCaller(deps, by)
      return transact(deps, caller, (tx) => recordMandate(tx, deps, orderFor(whom, id('จังหวัดมุกดาหาร'), input)))
    },
    async confirmed(mandateId: string, by: TestPersonWithClient = office.governor) {
      await transact(deps, await loadCurrentCaller(deps, by), (tx) => confirmMandate(tx, mandateId, {version: 1}))
    },
  }
}

export type ApprovalOffice = Awaited<ReturnType<typeof setUpApprovalOffice>>

const orderFor = ({accountId}: TestPersonWithClient, unitId: string, more: Partial<NewMandate> = {}): NewMandate => ({
  kind: 'delegated',
  office: 'governor',
  unitId,
  accountId,
  position: 'ปลัดจังหวัดมุกดาหาร',
  matters: [],
  limit: null,
  agencies: [],
  orderNumber: 'คำสั่งจังหวัดมุกดาหาร ที่ 1/2570',
  orderedOn: '2027-01-01',
  fromDay: '2027-01-01',
  toDay: null,
  ...more,
})

/** Creates a `Caller` with the user's current permissions. */
export async function loadCurrentCaller(deps: Deps, {accountId}: TestPersonWithClient): Promise<Caller> {
  const actor = await findAccountActor(deps.db, accountId, deps.clock.today())
  if (!actor) throw new Error('no such account')
  return {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
}

export const readApprovalPage = async ({client}: Pick<TestPersonWithClient, 'client'>, path: string) =>
  (await client.getJson(path)).json()

const versionOf = async (deps: Deps, paper: string) =>
  String(
    (
      await deps.db
        .selectFrom('decision')
        .select('version')
        .where('id', '=', paper.split('/').at(-1) ?? '')
        .executeTakeFirstOrThrow()
    ).version,
  )

type Signed = {outcome: string; words?: string; returnTo?: string; version?: string; submission?: string}

/** Signs an approval request on screen, by default at its current version. */
export async function signRequestOnScreen(
  {deps}: {deps: Deps},
  {client}: TestPersonWithClient,
  paper: string,
  input: Signed,
): Promise<TestResponse> {
  const version = input.version ?? (await versionOf(deps, paper))
  return client.post(`${paper}/signature`, {words: '', returnTo: '', ...input, version})
}

type Penned = Signed & {signer: Pick<TestPersonWithClient, 'accountId'>; signedOn: string}
type Scan = {name: string; bytes: Uint8Array}

/** Records a handwritten signature, as the front office does. Pass null for `scan` to send no scan. */
export async function postPaperSignature(
  {deps}: {deps: Deps},
  {client}: TestPersonWithClient,
  paper: string,
  {signer, ...input}: Penned,
  scan: Scan | null = {name: 'ใบสั่งการ.pdf', bytes: sampleFileBytes.pdf},
): Promise<TestResponse> {
  const version = input.version ?? (await versionOf(deps, paper))
  const fields = {words: '', returnTo: '', ...input, signer: signer.accountId, version}
  return scan
    ? client.upload(`${paper}/paper`, fields, {field: 'scan', ...scan})
    : client.post(`${paper}/paper`, fields)
}

/** The printed lines under the latest signature. */
export async function loadLastSignatureLines({deps}: {deps: Deps}, paper: string): Promise<string[]> {
  const steps = await listDecisionSteps(deps.db, paper.split('/').at(-1) ?? '')
  return JSON.parse(steps.findLast(({signature}) => signature)?.signature ?? '[]') as string[]
}
