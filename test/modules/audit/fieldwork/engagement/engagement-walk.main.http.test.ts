import test from 'ava'
import {readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {
  type EngagementOffice,
  engagementLifecycleStages,
  loadEngagementState,
  setUpEngagementWithUsers,
} from '../../../../support/modules/audit/engagement-walk.ts'

test('an engagement can be taken from the plan to closure through the links on its pages, with each role doing its own steps', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  for (const {state, come} of engagementLifecycleStages) {
    await come(t, office)
    t.is((await loadEngagementState(office)).state, state)
    await readable(office, state)
  }
  t.is((await readPageJson(office.people.chief, office.engagement)).badge.label, 'ปิดงาน')

  /** Asserts that the engagement's page and the pages that it links to open for the team and the governor. */
  async function readable({people: {chief, auditor, governor}, engagement}: EngagementOffice, state: string) {
    for (const who of [chief, auditor, governor]) {
      const page = await readPageJson(who, engagement)
      const ways = [...page.rooms, ...page.prints, ...page.papers].map(({href}: {href: string}) => href)
      const next = page.gate?.go ? [page.gate.go.href] : []
      for (const href of [engagement, ...ways, ...next])
        t.is((await who.client.get(href)).status, 200, `${state} ${href}`)
    }
  }
})
