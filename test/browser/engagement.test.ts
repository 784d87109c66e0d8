import test from 'ava'
import {engagementLifecycleStages, setUpEngagementWithUsers} from '../support/modules/audit/engagement-walk.ts'
import {markFirstOfEachNewElementType} from '../support/pages/html.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

test.serial(
  'in every status, the engagement, finding and auditee pages fit a phone and have no accessibility violations',
  async (t) => {
    const office = await setUpEngagementWithUsers(t)
    const {people, engagement, made} = office
    const visit = {viewport: {width: 375, height: 760}}
    const chief = await house().holding(people.chief.cookie, visit)
    const contact = await house().holding(people.contact.cookie, visit)
    const seen = new Set<string>()
    const look = async (page: typeof chief, address: string, state: string) => {
      const answer = await page.goto(people.chief.client.url + address)
      t.is(answer?.status(), 200, `${state} ${address}`)
      const {kinds} = markFirstOfEachNewElementType((await answer?.text()) ?? '', seen)
      t.deepEqual(
        [...(await findHorizontalOverflow(page)), ...(kinds.length > 0 ? await findAxeViolations(page) : [])],
        [],
        `${state} ${address}`,
      )
    }
    for (const {state, come} of engagementLifecycleStages) {
      await come(t, office)
      await look(chief, engagement, state)
      if (!made.finding) continue
      await look(chief, `/audit/findings/${made.finding}`, state)
      if (state !== 'draft-report') await look(contact, `/audits/findings/${made.finding}`, state)
    }
  },
)
