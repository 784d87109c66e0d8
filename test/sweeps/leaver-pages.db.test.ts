// Somebody who has left the service can still sign in, to read the own file and ask for a certificate.
import test from 'ava'
import {can, translator} from '#core'
import {loadDemoCallerByUsername} from '#example/acting.ts'
import {conflict} from '#lib'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {setUpDepartures} from '../support/modules/personnel/departures.ts'
import {crawlOfferedPages} from '../support/pages/crawl-links.ts'
import {fillAndSend} from '../support/pages/fill-form.ts'
import {signedInClient} from '../support/people.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'
import {parseHtmlForms} from '../tools/compare/html.ts'

const thai = translator('th')

/** The sentinel with which the test rolls back every accepted form. */
const rolledBack = 'refusal.demoOnlyHere'

/** The forms that a former official may still send. All other records of a leaver are read-only. */
const leaverForms = [
  /^\/(account|line|language|sign-in)\b/,
  /\/(certificates|correction-requests|certifications?|revelation|handover)\b/,
  /\/(acknowledgement|grievances?)\b/,
  /^\/duties\/privacy\/requests\b/,
  /^\/integrity\/gifts\b/,
  /^\/duties\/ethics\/questions\b/,
  /^\/documents\/(gift-report|work-handover)\//,
]

for (const account of ['official', 'secretary'])
  onceOf(test)(`after leaving, ${account} is not greeted as new, and is offered nothing that is refused`, async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    disablePermissionReplay(deps)
    const nobody = await serve(t, deps)
    const serving = await signedInClient(deps, nobody, account)
    const search = `/search?q=${encodeURIComponent('ใบลา')}`
    t.regex((await serving.get(search)).text, /leave\/new/)
    const {officialId} = await deps.db
      .selectFrom('account')
      .select('officialId')
      .where('accountName', '=', account)
      .executeTakeFirstOrThrow()
    await (await setUpDepartures(t, {deps}, nobody)).leave(officialId ?? '', '1/1/2570')
    const leaver = await signedInClient(deps, nobody, account)
    const today = (await leaver.get('/')).text
    t.true(today.includes(thai('home.hasLeft')), 'Today says so, whatever is in the queue')
    t.false(today.includes(thai('leave.task.balance')) || today.includes(thai('home.yearCalendar')))
    t.notRegex((await leaver.get(search)).text, /leave\/new/)

    const {ability} = await loadDemoCallerByUsername(deps, account)
    const own = {officialId, unitId: '', state: 'open'}
    t.true(can(ability, 'read', 'IndividualPlan', own))
    t.false(can(ability, 'write', 'IndividualPlan', own) || can(ability, 'accept', 'IndividualPlan', own))
    t.false(can(ability, 'self-assess', 'AppraisalShare', own) || can(ability, 'declare', 'Interest', own))

    const pages = await crawlOfferedPages(leaver)
    deps.listeners.unshift({
      listen() {
        throw conflict(rolledBack)
      },
    })
    const user = {name: account, origin: nobody.url, cookie: leaver.cookie ?? ''}
    const faults: string[] = []
    const sent = new Set<string>()
    for (const {address, from, status, html} of pages) {
      if (status >= 400) faults.push(`${from} links to ${address}: ${status}`)
      if (html.includes('ยังไม่มีบทบาท')) faults.push(`${address} says that there is no role yet`)
      for (const form of parseHtmlForms(html, address)) {
        if (form.method !== 'POST' || /^\/(sign-out|account\/sessions)/.test(form.action) || sent.has(form.action))
          continue
        sent.add(form.action)
        if (!leaverForms.some((each) => each.test(form.action))) faults.push(`${address} offers ${form.action}`)
        const answer = await fillAndSend({user, page: address, form})
        // Status 422 is about the guessed values, and not about who sends them.
        if (answer.status >= 400 && answer.status !== 422 && answer.message !== thai(rolledBack))
          faults.push(`${form.action} on ${address}: ${answer.message}`)
      }
    }
    t.deepEqual(faults, [])
    t.true(pages.length > 50 && sent.size > 10, 'the crawl reaches the own file and its forms')
  })
