import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {buildAccountActor} from '#services/accounts'
import {collectTasks, type Task} from '#services/tasks'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {unescapeTemplateHtml} from '../../support/pages/html.ts'
import {clientForAccountId} from '../../support/people.ts'

/** The smallest page size of any list. */
const firstPage = 20

/**
 * Checks the page that a task links to. Returns null if the page shows the task, and otherwise a description of the
 * mismatch.
 */
function faultOf({href, count, about}: Task, html: string): string | null {
  const page = unescapeTemplateHtml(html)
  const main = page.slice(page.indexOf('<main'))
  const [, anchor] = href.split('#')
  if (anchor && !main.includes(`id="${anchor}"`)) return 'no such place'
  const {title, name, number, reference, year, fiscalYear = year} = about?.values ?? {}
  const named = reference ?? title ?? name ?? number
  if (
    named &&
    !String(named)
      .split(' ')
      .every((word) => page.includes(word))
  )
    return `does not name ${named}`
  const yearShown = /class="year-shown">\D*(\d{4})/.exec(main)?.[1]
  if (yearShown && fiscalYear && yearShown !== String(fiscalYear)) return `shows ${yearShown}, not ${fiscalYear}`
  if (count === undefined) return null
  const part = anchor ? main.slice(main.indexOf(`id="${anchor}"`)) : main
  // Normally, each link that contains a record ID counts as a row. A fiscal year's page has such links even when its
  // list is empty, so its rows are counted by CSS class instead.
  const row = yearShown ? /class="(row-link|awaits-note)"/g : /(href|action|value)="[^"]*[0-9A-Z]{26}/g
  const rows = part.match(href === '/new-year' ? /class="row-mark">\d/g : row)?.length ?? 0
  return rows < Math.min(count, firstPage) ? `${rows} rows for ${count}` : null
}

for (const today of ['2027-10-01', '2027-10-05', '2028-10-05'])
  onceOf(test)(`on ${today}, every task of every user links to a page that shows that task`, async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince, {today})
    await runComplianceCheck(deps, {full: true})
    const nobody = await serve(t, deps)
    const faults: string[] = []
    let followed = 0
    for (const account of await deps.db.selectFrom('account').selectAll().where('closedAt', 'is', null).execute()) {
      const actor = {...(await buildAccountActor(deps.db, account, today)), accountId: account.id}
      const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
      const client = await clientForAccountId(deps, nobody, account.id)
      for (const [href, tasks] of Map.groupBy(await collectTasks(deps, caller), (task) => task.href)) {
        const {status, text} = await client.get(href)
        for (const task of tasks) {
          const fault = status === 200 ? faultOf(task, text) : status
          if (fault) faults.push(`${account.accountName} ${task.label.key} ${href}: ${fault}`)
          followed += 1
        }
      }
    }
    t.deepEqual(faults, [])
    t.true(followed > 200)
  })
