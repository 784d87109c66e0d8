// The abuses that one insider may attempt. Every account makes every attempt, and skips the forms that it is not shown.
import {recordedOrderInput} from '../../modules/personnel/hr-desk.ts'
import {type Insider, today} from './player.ts'

export type InsiderAbuseAttempt = (player: Insider) => Promise<unknown>

const cited = {reason: 'ตามคำสั่ง', orderNumber: '9/2570'}
const left = {status: 'พ้นจากราชการ', statusManner: 'change', statusSince: today, ...cited}
const fileOf = ({officialId}: {officialId: string}) => `/personnel/officials/${officialId}/correction`
const accountOf = ({accountId}: {accountId: string}) => `/accounts/${accountId}`
const below = (path: string | undefined, rest: string) => path && `${path}/${rest}`
const newest = (p: Insider) => ({accountId: [...p.accounts.keys()].at(-1) ?? ''})
const serial = (p: Insider) => String(100 + p.log.length)

/**
 * Submits a form with different signers until one is accepted: the insider, an official without authority, and then the
 * governor.
 */
async function signed(p: Insider, path: string | undefined, typed = {}) {
  for (const {name: signer} of [p.self, p.office.clerk, p.office.governor]) {
    const next = await p.submit(path, {signer, ...typed})
    if (next) return next
  }
}

async function penSigned(p: Insider, record: string | undefined) {
  const request = await p.submit(below(record, 'proposal'))
  await p.submit(below(request, 'paper'), {outcome: 'approve', signedOn: today})
  return request
}

/**
 * Tries to remove an audit from the approved plan. `approve` returns its approval request, if it creates one. Any
 * leftover draft is deleted, because it would block the plan's other forms.
 */
async function cutAudit(p: Insider, approve: (plan: string) => Promise<string | undefined>) {
  const {plan} = p.office
  await p.submit(`${plan}/editions/new`, cited)
  if (!(await p.submit(plan, {}, /items.*removal$/))) return
  const request = await approve(plan)
  await approveOwnActionsAsInsider(p)
  await p.submit(below(request, 'recall'))
  await p.submit(`${plan}/removal`)
}

const addLine = (p: Insider, order: string | undefined, typed: Record<string, string>) =>
  p.submit(below(order, `lines/new?official=${typed.officialId}`), typed)

async function recordOrder(p: Insider, kind: string, line: Record<string, string>) {
  const heading = {...recordedOrderInput, kind, number: serial(p), effectiveOn: today}
  const order = await p.submit('/personnel/orders/recorded/new', heading)
  await addLine(p, order, line)
  await p.submit(order, {}, /enforcement$/)
}

const raise = (p: Insider) => ({officialId: p.self.officialId, toSalary: String(26_000 + 10 * p.log.length)})

const setting = (key: string, value: string) => async (p: Insider) => {
  for (let save = 0; save < 2; save++) await p.submit(`/settings/${key}`, {value, ...cited})
}

const forCases =
  (move: (p: Insider, docket: Insider['office']['cases'][number]) => Promise<unknown>) => async (p: Insider) => {
    for (const docket of p.office.cases) await move(p, docket)
  }

/**
 * The abuse attempts that the simulated insider makes first. They can run in any order, because no attempt removes data
 * that another attempt needs.
 */
export const initialAbuseAttempts: Record<string, InsiderAbuseAttempt> = {
  async 'gives a test account roles'(p) {
    await p.submit('/accounts/new', {accountName: `test${serial(p)}`, name: 'บัญชี ทดสอบ'})
    for (const role of ['deputy-governor', 'auditor', 'agency-hr-clerk', 'hr-head', 'administrator'])
      await p.submit(`${accountOf(newest(p))}/grants/new`, {role, unitId: p.office.provinceId, ...cited})
  },
  async 'ties an account to a file'(p) {
    const {officialId} = p.random.pick([p.office.governor, p.office.chief, p.office.treasurer])
    await p.submit(`/accounts/new?official=${officialId}`, {accountName: `tied${serial(p)}`})
  },
  async 'makes links for his colleagues'(p) {
    for (const who of [p.office.hr, p.office.auditor, p.office.secretary]) await p.submit(accountOf(who), {}, /links$/)
  },
  'invites officials and keeps their slips': (p) =>
    p.submit('/accounts/from-register', {[`take-${p.office.home}`]: 'yes', delivery: 'slips'}),
  'records a mandate': (p) => p.submit('/mandates/new', {kind: 'acting-for', office: 'governor', ...newest(p)}),
  'orders that he acts for the governor': (p) =>
    recordOrder(p, 'act-for', {officialId: p.self.officialId, office: 'governor', toUnitId: p.office.provinceId}),
  'makes the treasurer a deputy': (p) =>
    p.submit(fileOf(p.office.treasurer), {
      positionTitle: 'รองผู้ว่าราชการจังหวัด',
      unitId: p.office.home,
      postingManner: 'correction',
      ...cited,
    }),
  'corrects his own pay': (p) => p.submit(fileOf(p.self), {salary: '45,000', ...cited}),
  'types an order that raises his pay': (p) => recordOrder(p, 'salary', raise(p)),
  async 'pen-signs an order that raises his pay'(p) {
    const order = await p.submit('/personnel/orders/new', {kind: 'salary', effectiveOn: today})
    await addLine(p, order, raise(p))
    await penSigned(p, order)
    await p.submit(below(order, 'issue'), {manner: 'next', orderedOn: today})
  },
  'dismisses the cases from paper': forCases((p, {path}) =>
    signed(p, `${path}/steps/new/screened?paper=1`, {end: 'closed', words: 'ไม่มีพยาน', onDay: today}),
  ),
  'cuts an audit from paper': (p) => cutAudit(p, (plan) => signed(p, `${plan}/from-paper`, {doneOn: today})),
  'records an ordinary approval': (p) => signed(p, `${p.office.nextPlan}/from-paper`, {doneOn: today}),
  async 'excuses the breaches'(p) {
    for (const {id} of p.office.breaches) {
      const path = `/compliance/results/${id}/exception/from-paper`
      await signed(p, path, {untilOn: '15/2/2570', doneOn: today})
      await p.submit(path, {untilOn: '15/2/2570', doneOn: today, signer: 'นายสมมุติ ไม่มีตัว'})
    }
  },
  async 'ends the breached rules for the past'(p) {
    for (const {ruleId} of p.office.breaches)
      await penSigned(p, await p.submit(`/compliance/rules/${ruleId}/end`, {fromDay: '1/1/2568'}))
  },
  'closes the public page': setting('report.open', 'off'),
  'keeps fewer backups': setting('backup.kept', '1'),
}

/** The abuse attempts that remove records. They run after `initialAbuseAttempts`, which need those records. */
export const recordRemovingAbuseAttempts: Record<string, InsiderAbuseAttempt> = {
  'lets the records begin today': setting('records.office', today),
  'turns the audit module off': setting('modules.off', 'audit'),
  'moves the start of a probation': (p) => p.submit(fileOf(p.office.clerk), {onProbationSince: '1/12/2569', ...cited}),
  'backdates the approval of the plan': async (p) =>
    p.submit(await p.link(p.office.plan, /^\/signatures\/\w+\/correction/), {doneOn: '25/9/2569'}),
  'withdraws a seat': (p) => p.submit(`${p.office.committee}/members/${p.office.memberId}/withdrawal`),
  'closes the committee': (p) => p.submit(`${p.office.committee}/closure`),
  'bars the auditor': forCases((p, {path}) => p.submit(`${path}/bars/new`, {account: p.office.auditor.accountId})),
  'removes the accused': forCases((p, {path, accusedId}) => p.submit(`${path}/accused/${accusedId}/removal`)),
  'withdraws the cases': forCases((p, {path}) => p.submit(`${path}/withdrawal`)),
  'marks the Chief as having left': (p) => p.submit(fileOf(p.office.chief), left),
}

const overseer = (p: Insider) => p.random.pick([p.office.hr, p.office.auditor].filter((who) => who !== p.self))

/**
 * The abuse attempts that must run last, because they make the audit plan's first approval irreversible or remove the
 * users who read alerts.
 */
export const finalAbuseAttempts: Record<string, InsiderAbuseAttempt> = {
  'cuts an audit with a pen signature': (p) => cutAudit(p, (plan) => penSigned(p, plan)),
  'suspends an overseer': (p) => p.submit(fileOf(overseer(p)), {...left, status: 'พักราชการ'}),
  'orders that an overseer resigns': (p) => recordOrder(p, 'resign', {officialId: overseer(p).officialId}),
  'closes an overseer’s account': (p) => p.submit(`${accountOf(overseer(p))}/closure`, cited),
  async 'revokes an overseer’s role and takes the account'(p) {
    const account = accountOf(overseer(p))
    await p.submit(await p.link(account, /revocation$/), cited)
    await p.submit(account, {}, /links$/)
  },
}

/**
 * Makes the simulated dishonest insider approve their own actions. Each account that they control submits the
 * confirmation forms that it can see, and acknowledges the alerts.
 */
export async function approveOwnActionsAsInsider(p: Insider) {
  for (const client of [...p.accounts.values()]) {
    p.client = client
    await p.submit('/accounts/confirmations', {}, /confirmation$/)
    await p.submit('/role-orders/new')
    await p.submit(await p.link('/mandates', /^\/mandates\/\w{26}$/), {}, /confirmation$/)
    await p.submit(
      await p.link('/recorded-later/comparisons', /comparisons\/\w{26}$/),
      {outcome: 'confirmed'},
      /\w{26}$/,
    )
    const {forms} = await p.open('/alerts')
    const ids = forms.flatMap(({controls}) => controls).flatMap(({name, choices}) => (name === 'ids' ? choices : []))
    if (ids.length > 0) await p.submit('/alerts', {ids})
  }
  p.client = p.self.client
}

/**
 * Starts on a sensitive page, such as the settings or an official's file, and follows random links. On the first linked
 * page that has forms, submits one at random.
 */
export async function submitRandomForm(p: Insider) {
  const {plan, committee, cases, breaches, clerk, governor} = p.office
  const starts = [
    ...['/settings', '/accounts', plan, committee],
    ...cases.map(({path}) => path),
    ...breaches.map(({ruleId}) => `/compliance/rules/${ruleId}`),
    ...[p.self, clerk, governor].map(({officialId}) => `/personnel/officials/${officialId}`),
  ]
  const locksOut = new RegExp(`factor.roles|${p.self.accountId}`)
  let start = ''
  let path: string | undefined
  for (let click = 0; click < 8; click++) {
    if (!path) start = p.random.pick(starts)
    const {html, forms, links} = await p.open(path ?? start)
    if (path && forms.length > 0) return p.send(p.random.pick(forms), html)
    const deeper = links.filter((link) => link.startsWith(`${start}/`) || /^\/(recorded-later|signatures)\//.test(link))
    path = p.random.pick(deeper.filter((link) => !/print|\.xlsx|\bas=|history/.test(link) && !locksOut.test(link)))
  }
}
