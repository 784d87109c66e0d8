import test from 'ava'
import {engagementOffice, stages} from '../support/audit/engagement-walk.ts'
import {newIn} from '../support/html.ts'
import {axe, tooWide} from './checks.ts'
import {houseFor} from './support.ts'

const house = houseFor({seed: async () => undefined})

test.serial('in every status, the engagement, finding and auditee pages fit a phone and have no accessibility violations', async (t) => {
  const office = await engagementOffice(t)
  const {people, engagement, made} = office
  const visit = {viewport: {width: 375, height: 760}}
  const chief = await house().holding(people.chief.cookie, visit)
  const contact = await house().holding(people.contact.cookie, visit)
  const seen = new Set<string>()
  const look = async (page: typeof chief, address: string, state: string) => {
    const answer = await page.goto(people.chief.client.url + address)
    t.is(answer?.status(), 200, `${state} ${address}`)
    const {kinds} = newIn((await answer?.text()) ?? '', seen)
    t.deepEqual([...(await tooWide(page)), ...(kinds.length > 0 ? await axe(page) : [])], [], `${state} ${address}`)
  }
  for (const {state, come} of stages) {
    await come(t, office)
    await look(chief, engagement, state)
    if (!made.finding) continue
    await look(chief, `/audit/findings/${made.finding}`, state)
    if (state !== 'draft-report') await look(contact, `/audits/findings/${made.finding}`, state)
  }
})
