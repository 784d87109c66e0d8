import test from 'ava'
import type {EngagementState} from '#modules/audit/tables.ts'
import {extractFormErrors} from '../../../../support/modules/audit/audit-plans.ts'
import {
  type EngagementStepPrecondition,
  type EngagementUser,
  engagementLifecycleStages,
  engagementStepPreconditions,
  loadEngagementState,
  setUpEngagementWithUsers,
} from '../../../../support/modules/audit/engagement-walk.ts'

test('attempting an audit workflow step too early is rejected in every status, and users who are allowed to take that step are told why', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const states = engagementLifecycleStages.map(({state}) => state)
  const before = (one: EngagementState, other: EngagementState) => states.indexOf(one) < states.indexOf(other)
  for (const {state, come} of engagementLifecycleStages) {
    await come(t, office)
    const {version} = await loadEngagementState(office)
    for (const early of engagementStepPreconditions.filter(({from}) => before(state, from)))
      for (const who of Object.keys(office.people) as EngagementUser[])
        await refuses(early, who, state, String(version))
    t.deepEqual(await loadEngagementState(office), {state, version} as never, 'nothing of it stands')
  }

  async function refuses(
    early: EngagementStepPrecondition,
    who: EngagementUser,
    state: EngagementState,
    version: string,
  ) {
    const {status, text} = await early.try(office.people[who], office, version)
    const told = `${state}: ${early.name} by ${who}`
    // The finding does not exist yet, or has not been issued to the auditee.
    const unseen = early.finding && (!office.made.finding || (early.finding === 'agency' && before(state, 'response')))
    if (unseen || !early.by.includes(who)) return t.true([403, 404].includes(status), `${told} ${status}`)
    // The auditor is not on the team yet, so both 403 and 409 are correct.
    if (who === 'auditor' && state === 'planned') return t.true([403, 409].includes(status), `${told} ${status}`)
    t.is(status, 409, `${told} ${extractFormErrors(text)}`)
    t.regex(text, /<p class="notice-title">[^<]+|<h1>[^<]+<\/h1>\s*<p>[^<]+/, told)
  }
})
