import test from 'ava'
import {translator} from '#core'
import {buildYearSelector} from '#web/rendering/year-choice.ts'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

const selectorOf = (links: Parameters<typeof buildYearSelector>[0], shown?: number) =>
  buildYearSelector(links, 'fiscal', translator('th'), shown)

const linksOf = (labels: string[], shown: string) =>
  labels.map((label) => ({label, href: label, current: label === shown}))

test('the year picker’s arrows link to the nearest available years, and its menu appears only if the arrows do not cover all years', (t) => {
  t.like(selectorOf(linksOf(['ปี 2566', 'ปี 2571', 'ปี 2568', 'ปี 2570'], 'ปี 2570')), {
    shown: 'ปีงบประมาณ 2570',
    previous: {href: 'ปี 2568'},
    next: {href: 'ปี 2571'},
    menu: [{label: '2571'}, {label: '2570', current: true}, {label: '2568'}, {label: '2566'}],
  })
  const beside = selectorOf([{year: 2569, href: 'before'}], 2570)
  t.like(beside, {shown: 'ปีงบประมาณ 2570', previous: {href: 'before'}, next: null, menu: {length: 0}})
  const all = ['ทุกปี', '2570']
  t.like(selectorOf(linksOf(all, 'ทุกปี')), {shown: 'ทุกปี', previous: null, menu: {length: 2}})
  t.like(selectorOf(linksOf(all, '2570')), {next: null, menu: [{label: 'ทุกปี'}, {label: '2570'}]})
})

test('the English year picker shows Gregorian years, and finds the Buddhist year in an English label', (t) => {
  const links = linksOf(['2568', '2569', 'FY 2027 (2570)'], 'FY 2027 (2570)')
  t.like(buildYearSelector(links, 'fiscal', translator('en')), {
    shown: 'FY 2027 (2570)',
    previous: {name: 'FY 2026 (2569)'},
    menu: [{label: 'FY 2027 (2570)'}, {label: 'FY 2026 (2569)'}, {label: 'FY 2025 (2568)'}],
  })
  t.like(buildYearSelector(links, 'calendar', translator('en')), {shown: 'Year 2027', menu: [{label: '2027'}]})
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
