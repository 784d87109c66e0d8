// Checks that the pages and forms that search offers to each user of the example province open for that user.
import test from 'ava'
import {langs, translator} from '#core'
import {loadActorByUsername} from '#services/accounts/account/account-actor.ts'
import {listNavEntries} from '#web'
import {pages} from '../../../src/app/search-pages.ts'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {disablePermissionReplay} from '../../support/permissions/replay.ts'
import {buildSearchUrl} from '../../support/services/search.ts'

const pagesFound = async (client: Client, q: string): Promise<string[]> =>
  (await client.getJson(buildSearchUrl(q))).json().pages.map(({href}: {href: string}) => href.replace(/\w{26}/, ':own'))

test('every page that search suggests to a user opens for that user, and every searchable page is suggested to at least one user', async (t) => {
  t.timeout(600_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const accounts = await deps.db.selectFrom('account').select('accountName').where('closedAt', 'is', null).execute()
  const found = new Set<string>()
  const triedRoles = new Set<string>()
  const faults: string[] = []
  for (const {accountName} of accounts) {
    const actor = await loadActorByUsername(deps, accountName)
    const roles = `${actor.grants.map(({role}) => role).sort()} ${actor.officialId === null}`
    if (triedRoles.has(roles)) continue
    triedRoles.add(roles)
    const ability = await deps.abilityOf(actor)
    const client = await signedInClient(deps, nobody, accountName)
    const offered = pages.filter(
      ({shows, href}) => shows(ability, actor) && (actor.officialId || !href.includes(':own')),
    )
    for (const {href} of offered) {
      const {status} = await client.getJson(href.replace(':own', actor.officialId ?? ''))
      if (status >= 400) faults.push(`${accountName} is offered ${href}, which answers ${status}`)
    }
    for (const {href, label} of [...offered, ...listNavEntries(deps, {ability, actor})]) {
      if (found.has(href)) continue
      found.add(href)
      for (const lang of langs)
        if (!(await pagesFound(client, translator(lang)(label))).includes(href))
          faults.push(`${accountName} does not find ${href} by its name in ${lang}`)
    }
  }
  t.deepEqual(faults, [])
  t.deepEqual(
    pages.filter(({href}) => !found.has(href)),
    [],
  )
})

/** Each case has an account, a query, the expected page, and an account that must not be offered that page. */
const cases = [
  ['official', 'ยื่นใบลา', '/personnel/leave/new', 'admin'],
  ['official', 'ลาป่วย', '/personnel/leave/new', 'admin'],
  ['official', 'ก.พ.7', '/personnel/officials/:own/record', 'admin'],
  ['official', 'กพ ๗', '/personnel/officials/:own/record', 'admin'],
  ['hr-officer', 'เกษียณ', '/personnel/officials/retirements', 'official'],
  ['hr-officer', 'ทดลองงาน', '/personnel/officials/probations', 'official'],
  ['hr-officer', 'เลื่อนขั้น', '/personnel/salary-rounds', 'official'],
  ['secretary', 'นัดประชุม', '/meetings/new', 'member'],
  ['control-secretary', 'ปค5', '/duties/control', 'admin'],
  ['admin', 'แบ็กอัป', '/health', 'auditor'],
] as const

test('searching for a colloquial term or help keyword ranks the matching page first, but only for users who may open that page', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  for (const [account, q, href, other] of cases) {
    t.is((await pagesFound(await signedInClient(deps, nobody, account), q))[0], href, q)
    t.false((await pagesFound(await signedInClient(deps, nobody, other), q)).includes(href), q)
  }
})
