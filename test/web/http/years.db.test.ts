import test from 'ava'
import {buildYearSelector} from '#web/rendering/year-choice.ts'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

const linksOf = (labels: string[], shown: string) =>
  labels.map((label) => ({label, href: label, current: label === shown}))

test('the year picker’s arrows link to the nearest available years, and its menu appears only if the arrows do not cover all years', (t) => {
  t.like(buildYearSelector(linksOf(['ปี 2566', 'ปี 2571', 'ปี 2568', 'ปี 2570'], 'ปี 2570')), {
    shown: '2570',
    previous: {href: 'ปี 2568'},
    next: {href: 'ปี 2571'},
    menu: [{label: '2571'}, {label: '2570', current: true}, {label: '2568'}, {label: '2566'}],
  })
  const beside = buildYearSelector([{year: 2569, href: 'before'}], 2570)
  t.like(beside, {shown: '2570', previous: {href: 'before'}, next: null, menu: {length: 0}})
  const all = ['ทุกปี', '2570']
  t.like(buildYearSelector(linksOf(all, 'ทุกปี')), {shown: 'ทุกปี', isYear: false, previous: null, menu: {length: 2}})
  t.like(buildYearSelector(linksOf(all, '2570')), {next: null, menu: [{label: 'ทุกปี'}, {label: '2570'}]})
})

const pages = {
  'chief-auditor': [
    '/audit/engagements',
    '/audit/schedule',
    '/audit/universe',
    '/audit/risk',
    '/audit/risk/grid',
    '/audit/schedule/comparison',
    '/audit',
  ],
  'hr-head': [
    '/agreements',
    '/agreements/dashboard',
    '/agreements/coverage',
    '/appraisal',
    '/compliance/years/2570',
    '/duties/measures',
    '/duties',
    '/duties/calendar',
    '/duties/decorations',
    '/duties/development',
    '/duties/development/plans',
    '/integrity/gifts',
    '/integrity/statistics',
  ],
  'centre-head': ['/damrongtham/mobile', '/damrongtham/reports/agencies'],
  admin: ['/settings/holidays'],
}

test('every page that shows data by year has exactly one year picker, whose arrow links to the year named in the arrow’s label', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const shownOn = (text: string) => [...text.matchAll(/class="year-shown">\D*(\d{4})/g)].map(([, year]) => year)
  for (const [account, paths] of Object.entries(pages)) {
    const client = await signedInClient(deps, nobody, account)
    for (const path of paths) {
      const {text} = await client.get(path)
      t.is(shownOn(text).length, 1, path)
      const [, href, year] = /class="year-step" href="([^"]+)" rel="\w+" aria-label="\D*(\d{4})"/.exec(text) ?? []
      if (!href) continue
      const other = await client.get(href.replaceAll('&#x3D;', '=').replaceAll('&amp;', '&'))
      t.deepEqual(shownOn(other.text), [year], path)
    }
  }
})
