// A committee member reads the committee's business, and sees none of the office's bookkeeping.
import test from 'ava'
import {translator} from '#core'
import {demoPeople} from '#example/people.ts'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {crawlOfferedPages} from '../support/pages/crawl-links.ts'
import {signedInClient} from '../support/people.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'

const bookkeeping: Record<string, RegExp> = {
  history: /class="timeline-list"|id="tab-history"/,
  'a rule result': /id="law-|class="law law-/,
  'a file size': /\d (KB|MB|[kK]B|ไบต์|กิโลไบต์|เมกะไบต์)/,
  'an uploader': / · <time /,
  'a row without data': new RegExp(`>\\s*${translator('th')('layout.none')}\\s*<`),
  'an empty card': /<div class="card-body[^"]*">\s*<\/div>|<dl[^>]*>\s*<\/dl>/,
  'a link to the office’s own pages': /href="\/(trail|settings\/holidays|jobs|compliance)\b/,
}

/** Leaves out the page's head, which holds messages for scripts. */
const listBookkeeping = (html: string) =>
  Object.keys(bookkeeping).filter((name) => bookkeeping[name]?.test(html.slice(html.indexOf('</head>'))))

onceOf(test)(
  'no page that a committee member can reach shows bookkeeping, which the secretary still sees',
  async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    disablePermissionReplay(deps)
    const nobody = await serve(t, deps)
    const member = await signedInClient(deps, nobody, 'member')
    const pages = await crawlOfferedPages(member, 12)
    t.deepEqual(
      pages.flatMap(({address, status, html}) =>
        (status < 400 ? listBookkeeping(html) : [status]).map((found) => `${address}: ${found}`),
      ),
      [],
    )
    for (const address of ['/trail', '/settings/holidays', '/jobs'])
      t.is((await member.get(address)).status, 200, address)

    const secretary = await signedInClient(deps, nobody, 'secretary')
    const kept = new Set<string>()
    for (const {address} of pages.filter(({address}) =>
      /^\/meetings\/\w{26}(\/items\/\w{26}|\/minutes)?$/.test(address),
    ))
      for (const found of listBookkeeping((await secretary.get(address)).text)) kept.add(found)
    for (const name of ['history', 'a rule result', 'a file size', 'an uploader']) t.true(kept.has(name), name)
  },
)

onceOf(test)('only users with an office role have the audit trail, holidays and jobs in their menu', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const without: string[] = []
  for (const {account} of demoPeople) {
    const {text} = await (await signedInClient(deps, nobody, account)).get('/account')
    const offered = ['/trail', '/settings/holidays', '/jobs'].filter((href) => text.includes(`href="${href}"`))
    if (offered.length === 0) without.push(account)
    else t.is(offered.length, 3, account)
  }
  t.deepEqual(without, ['member', 'unit-contact', 'district-contact', 'official', 'assessor'])
})
