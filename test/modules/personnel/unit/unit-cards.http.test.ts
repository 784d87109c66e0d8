import test, {type ExecutionContext} from 'ava'
import {runAsAccount} from '#example/acting.ts'
import {unitDirectory} from '#modules/personnel'
import {mergeUnit} from '#modules/personnel/unit/unit.actions.ts'
import type {OverviewCard} from '#services/briefing'
import {formatBaht} from '#thai'
import {withQuery} from '#web'
import {type Client, serve} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {signedInClient} from '../../../support/people.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'

async function setUp(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const units = [...(await unitDirectory(deps.db)).values()]
  const idOf = (name: string) => units.find((unit) => unit.name === name)?.id ?? ''
  return {deps, units, idOf, as: (account: string) => signedInClient(deps, nobody, account)}
}

const readPage = async (client: Client, href: string) => (await client.getJson(href)).json()

async function readCards(client: Client, unitId: string): Promise<Record<string, OverviewCard | undefined>> {
  const cards: OverviewCard[] = (await readPage(client, `/personnel/units/${unitId}`)).cards
  return Object.fromEntries(cards.map((card) => [card.id, card]))
}

const readItems = async (client: Client, href: string): Promise<{outstanding: number}[]> =>
  (await readPage(client, withQuery(href, {print: 'all'}))).items

test('each figure of a unit’s page equals the rows behind its link, for the governor, the auditors and HR', async (t) => {
  const {deps, units, as} = await setUp(t)
  await deps.db
    .updateTable('finding')
    .set({state: 'issued', dueOn: '2027-01-04'})
    .where('state', '=', 'responded')
    .execute()
  const counted = new Set<string>()
  for (const [account, step] of [
    ['governor', 1],
    ['chief-auditor', 7],
    ['hr-head', 7],
  ] as const) {
    const client = await as(account)
    for (const unit of units.filter((_, index) => index % step === 0))
      for (const card of Object.values(await readCards(client, unit.id))) {
        if (!card) continue
        const {id, href, figure, late, rows} = card
        for (const row of rows) t.is((await client.get(row.href)).status, 200, row.href)
        if (id === 'agreement') {
          const {status, text} = await client.get(href)
          t.true(status === 200 && (!figure || figure === '–' || text.includes(figure)), href)
        } else {
          const items = await readItems(client, href)
          const total =
            id === 'owed' ? formatBaht(items.reduce((sum, item) => sum + item.outstanding, 0)) : items.length
          t.is(figure === '–' ? '0' : figure, String(total), `${account} ${href}`)
          if (late) t.true(late.label.endsWith(` ${(await readItems(client, late.href)).length}`), late.href)
        }
        if (/[1-9]/.test(figure ?? '')) counted.add(id)
      }
  }
  t.is(
    [...counted].sort().join(' '),
    'agreement audits findings late-documents late-referrals late-responses late-tasks owed staff vacancies',
  )
})

test('an agency’s page includes the findings of its work groups, and the rounds that visited it', async (t) => {
  const {deps, idOf, as} = await setUp(t)
  const auditor = await as('chief-auditor')
  const group = idOf('กลุ่มงานควบคุมโรคติดต่อ')
  const countOpen = async (unitId: string) => Number((await readCards(auditor, unitId)).findings?.figure)
  const before = await Promise.all([idOf(health), group, idOf(treasury)].map(countOpen))
  const [ofHealth = 0, ofGroup = 0, ofTreasury = 0] = before
  await deps.db.updateTable('finding').set({agencyId: group}).where('agencyId', '=', idOf(treasury)).execute()
  t.true(ofTreasury > 0)
  t.deepEqual([await countOpen(idOf(health)), await countOpen(group)], [ofHealth + ofTreasury, ofGroup + ofTreasury])

  const visit = await deps.db
    .selectFrom('engagementAgency')
    .select(['agencyId', 'engagementId'])
    .where('position', '>', 0)
    .where('isAudited', '=', 1)
    .where('withdrawnOn', 'is', null)
    .executeTakeFirstOrThrow()
  const {audits} = await readCards(auditor, visit.agencyId)
  t.true(audits?.rows.some(({href}) => href.endsWith(visit.engagementId)))
})

test('an agency’s page includes the open findings and the debts of an agency that was merged into it', async (t) => {
  const {deps, idOf, as} = await setUp(t)
  const auditor = await as('chief-auditor')
  async function readFigures(name: string) {
    const {findings, owed} = await readCards(auditor, idOf(name))
    return [findings, owed].map((card) => Number(card?.figure?.replaceAll(',', '')))
  }
  const [open = 0, owed = 0] = await readFigures(health)
  const [ownOpen = 0, ownOwed = 0] = await readFigures(treasury)
  t.true(open > 0)
  const {version} = await deps.db
    .selectFrom('unit')
    .selectAll()
    .where('id', '=', idOf(health))
    .executeTakeFirstOrThrow()
  await runAsAccount(deps, 'hr-head', (tx) =>
    mergeUnit(tx, idOf(health), {intoId: idOf(treasury), since: deps.clock.today(), version}),
  )
  t.deepEqual(await readFigures(treasury), [ownOpen + open, ownOwed + owed])
  t.is((await readCards(await as('unit-head'), idOf(treasury))).findings?.figure, String(ownOpen + open))
})

test('an agency’s head finds his open findings on his agency’s page', async (t) => {
  const {idOf, as} = await setUp(t)
  const head = await as('unit-head')
  const {findings} = await readCards(head, idOf(treasury))
  t.is(findings?.figure, (await readCards(await as('chief-auditor'), idOf(treasury))).findings?.figure)
  t.is((await head.get(findings?.href ?? '/missing')).status, 200)
})

test('the card of money owed also states the damages that are outstanding in tort cases', async (t) => {
  const {units, as} = await setUp(t)
  const auditor = await as('chief-auditor')
  const {owed} = await readCards(auditor, units[0]?.id ?? '')
  const damages = (await readItems(auditor, '/audit/torts')).reduce((sum, item) => sum + item.outstanding, 0)
  t.true(damages > 0 && owed?.note?.label.includes(formatBaht(damages)))
})

test('a last audit that is known only by its date is not named after the source of that date', async (t) => {
  const {deps, idOf, as} = await setUp(t)
  await deps.db
    .updateTable('auditable')
    .set({agencyId: idOf(health), lastAuditedOn: deps.clock.today()})
    .execute()
  const {audits} = await readCards(await as('chief-auditor'), idOf(health))
  t.is(audits?.rows[0]?.label, 'การตรวจสอบครั้งก่อน')
})

test('a unit’s page has no card for what the reader may not see', async (t) => {
  const {idOf, as} = await setUp(t)
  const listCards = async (account: string, name: string) => Object.keys(await readCards(await as(account), idOf(name)))
  t.deepEqual(await listCards('official', health), [])
  t.deepEqual(await listCards('unit-head', health), [])
  t.true((await listCards('unit-head', treasury)).includes('staff'))
  t.notRegex((await listCards('hr-head', treasury)).join(), /findings|owed|audits|late-documents|late-responses/)
})

test('the search leads the governor and the auditors to an agency’s page', async (t) => {
  const {idOf, as} = await setUp(t)
  for (const account of ['governor', 'auditor']) {
    const {text} = await (await as(account)).get(withQuery('/search', {q: 'สาธารณสุขจังหวัด'}))
    t.true(text.includes(`href="/personnel/units/${idOf(health)}"`), account)
  }
})
