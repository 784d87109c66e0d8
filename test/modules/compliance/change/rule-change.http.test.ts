import {buffer} from 'node:stream/consumers'
import test from 'ava'
import {fromBufferPromise} from 'yauzl'
import {modules} from '#app/modules.ts'
import {transact, translator} from '#core'
import {readOneRule, requireCatalogueRule, runRuleCases} from '#core/rules/engine'
import {
  calculateBreachForecast,
  loadRuleDeadlines,
  refreshOfficeRuleChanges,
  runComplianceCheck,
} from '#modules/compliance'
import {rolesResponsibleForRules} from '#modules/compliance/abilities.ts'
import {currentRuleCatalogue, loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {applyRuleChanges} from '#modules/compliance/change/apply.ts'
import {reopenRuleChange} from '#modules/compliance/change/change.actions.ts'
import {allowedParameterRange, isInRange, latestNumericParameters} from '#modules/compliance/change/change.fields.ts'
import {
  buildRuleFromTemplate,
  isDateBasedRuleTemplate,
  listDateFacts,
  listFactsForRuleTemplate,
  listRuleScopeOptions,
  ruleTemplateKinds,
  subjectSupportsRuleTemplate,
} from '#modules/compliance/change/patterns.ts'
import {buildRulesZip} from '#modules/compliance/change/rule-files.ts'
import {prepareComplianceCheck} from '#modules/compliance/check.ts'
import {listRuleSubjects} from '#modules/compliance/rule-subject.ts'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {extractErrorText} from '../../../support/modules/committee/meetings.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {absenceRuleId, absenceRulePath, setUpComplianceOffice} from '../law-office.ts'
import {changeOfficial, depsWithToday, insertProvinceOrAgency} from '../support.ts'

const changes = '/compliance/rule-changes'
const shorter = {
  'number-days': '๗',
  fromDay: '14/1/2570',
  reason: 'ตามหนังสือเวียน',
  title: 'ขาดราชการเกิน 7 วัน',
  titleEn: '',
}
const shipped = loadBuiltInRuleCatalogue({modules})

test('a parameter change is previewed, applies from its date once approved, and leaves earlier dates unchanged', async (t) => {
  const {deps, hr, model, save, approve, outcome} = await setUpComplianceOffice(t)
  const change = await save(`${absenceRulePath}/numbers`, shorter)
  t.is((await hr.post(`${change}/proposal`, {route: 'governor'})).status, 409, 'its impact is not known yet')
  await runJobs(deps)
  t.like((await model(change)).impact, {
    items: [{label: 'นายหายไป ทดสอบ', outcomeBefore: 'not-applicable', outcomeAfter: 'breached'}],
  })
  t.is(await outcome(), 'not-applicable')
  await approve(change)
  t.like(await runComplianceCheck(deps), {outcomes: {breached: 1}, missed: 0})
  t.is((await runComplianceCheck(deps, {asOf: '2027-01-13'})).outcomes.breached, 0)
  t.like(await model(absenceRulePath), {
    title: shorter.title,
    casesHold: true,
    versions: [{from: '2027-01-14'}, {to: '2027-01-13'}],
  })
  for (const path of [change, absenceRulePath, changes])
    t.deepEqual(await listHtmlValidationErrors((await hr.get(path)).text), [])
  const another = {...deps, officeLaw: {changes: [], today: ''}}
  await refreshOfficeRuleChanges(another)
  const {number} = await loadRuleDeadlines(another, deps.db, {}, {days: {rule: absenceRuleId, name: 'days'}})
  t.deepEqual([number('days', '2027-01-13'), number('days', '2027-01-14')], [15, 7])
})

test('only the responsible role can draft a rule change, the drafter cannot approve it, and its impact preview hides results that the user may not read', async (t) => {
  const {deps, as, model, save, province} = await setUpComplianceOffice(t)
  const centre = await as({roles: ['centre-head']})
  const officer = await as({roles: ['hr-officer']})
  const ofAgency = await as({roles: ['hr-head'], unitId: await insertProvinceOrAgency(deps, 'อื่น', province)})
  for (const other of [centre, officer, ofAgency])
    t.is((await other.post(`${absenceRulePath}/end`, shorter)).status, 403)
  const chief = await as({roles: ['head-of-office']})
  const change = await save(`${absenceRulePath}/numbers`, shorter, chief)
  await runJobs(deps)
  const {impact} = await model(change, ofAgency)
  t.deepEqual([impact.items, impact.counts], [[], []])
  t.is((await centre.post(`${change}/withdrawal`)).status, 403)
  t.is((await officer.get(change)).status, 404)
  t.deepEqual((await model(absenceRulePath, officer)).changes, [])
  t.is((await chief.post(`${change}/proposal`, {route: 'head-of-office'})).status, 422)
  t.deepEqual(new Set(listRuleSubjects(modules).flatMap(({keeper}) => keeper ?? [])), new Set(rolesResponsibleForRules))
})

test('invalid values, a second open change and an overlap are rejected; a draft can be corrected and a change revoked', async (t) => {
  const {deps, hr, model, send, save, approve, outcome} = await setUpComplianceOffice(t)
  const numbers = `${absenceRulePath}/numbers`
  for (const days of ['15', '0', '7.5', '401', 'เจ็ด'])
    t.is((await send(numbers, {...shorter, 'number-days': days})).status, 422, days)
  t.is((await hr.post(numbers, {...shorter, remedy: 'แก้ไข'})).status, 422, 'without a copy of the text')
  const slip = await save(numbers, {...shorter, 'number-days': '70'})
  t.is((await hr.post(`${absenceRulePath}/end`, shorter)).status, 409)
  await hr.post(`${slip}/withdrawal`)
  const first = await save((await model(slip)).again, {'number-days': '7'})
  await approve(first)
  for (const end of ['withdrawal', 'impact']) t.is((await hr.post(`${first}/${end}`)).status, 409)
  const overlap = await send(numbers, {...shorter, title: 'ขาดราชการ', 'number-days': '9', fromDay: '1/1/2570'})
  t.regex(String(extractErrorText(overlap.text)), /ซ้อนกับฉบับที่เริ่มใช้เมื่อ 14 ม.ค. 2570/)
  const end = await save(`${absenceRulePath}/end`, {fromDay: '15/1/2570', reason: 'ยกเลิก'})
  await approve(end)
  t.is(await outcome(), 'not-applicable')
  t.regex((await send(`${absenceRulePath}/end`, {fromDay: '1/3/2570', reason: 'ซ้ำ'})).text, /ไม่มีเกณฑ์ฉบับใดใช้บังคับ/)
  t.is((await hr.post(`${first}/revocation`, {reason: 'ผิด'})).status, 409)
  const revocation = await save(`${end}/revocation`, {reason: 'ผิด'})
  await approve(revocation)
  t.is(await outcome(), 'breached')
  t.is((await model(end)).badge.label, 'เพิกถอนแล้ว')
  const {caller} = await prepareComplianceCheck(deps, {})
  const reopen = (path: string) => transact(deps, caller, (tx) => reopenRuleChange(tx, path.slice(-26)))
  t.like(await t.throwsAsync(reopen(end)), {kind: 'conflict'})
  await reopen(revocation)
  t.is((await model(absenceRulePath)).versions[0].to, '2027-01-14')
})

test('a rule confirmed against its legal source leaves the review list until its next review is due or a release changes the rule', async (t) => {
  const {deps, as, model, send, save, approve} = await setUpComplianceOffice(t)
  const auditor = await as({roles: ['chief-auditor']})
  const toRead = async (): Promise<{href: string; why: string}[]> =>
    (await model('/compliance/rules/to-read?print=all')).items
  const id = 'comptroller-general/annual-plan-from-risk-assessment'
  const path = `/compliance/rules/${id}`
  const why = async () => (await toRead()).find((each) => each.href === path)?.why
  t.regex((await toRead())[0]?.href ?? '', /rules\/comptroller-general/)
  t.is(await why(), translator('th')('rules.certainty.recalled'))
  for (const wrong of [{readOn: '16/1/2570'}, {reviewBy: '15/1/2570'}] as object[])
    t.is((await send(`${path}/confirmation`, {clause: 'ข้อทดสอบ', ...wrong}, auditor)).status, 422)
  await approve(await save(`${path}/confirmation`, {clause: 'ข้อทดสอบ'}, auditor), auditor)
  t.like((await model(path)).citation, {certainty: 'confirmed-office', clause: 'ข้อทดสอบ', unsure: false})
  t.is(await why(), undefined)
  await approve(await save(`${path}/confirmation`, {reviewBy: '1/2/2570'}, auditor), auditor)
  t.is(await why(), translator('th')('ruleChange.toRead.due'))
  await approve(await save(`${path}/confirmation`, {clause: 'ข้อใหม่', fromDay: '1/3/2570'}, auditor), auditor)
  t.is((await model(path)).citation.clause, 'ข้อทดสอบ')
  await refreshOfficeRuleChanges(depsWithToday(deps, '2027-03-01'))
  t.is((await model(path)).citation.clause, 'ข้อใหม่')
  deps.officeLaw.changes = deps.officeLaw.changes.map((change) => ({
    ...change,
    shippedFingerprint: 'an earlier release',
  }))
  t.is(await why(), translator('th')('ruleChange.toRead.shippedChanged'))
  t.like(await model(path), {
    citation: {certainty: requireCatalogueRule(shipped, id).citation.certainty},
    warning: {tone: 'attention'},
  })
})

const within = {
  ...{
    title: 'เริ่มสืบสวนโดยเร็ว {{days}} <b>',
    remedy: 'เริ่มสืบสวน',
    authority: 'interior',
    severity: 'high',
    instrument: 'หนังสือทดสอบ',
    clause: 'ข้อ 1',
  },
  ...{fact: 'disciplinaryCaseOpenedOn', since: 'absentSince', limit: '12', fromDay: '1/1/2570'},
  ...{'met-day': '1/2/2570', 'met-laterDay': '13/2/2570', 'breached-day': '1/2/2570', 'breached-laterDay': '14/2/2570'},
}
const addPath = `${changes}/new/official/within`

test('a rule created from a template must pass its test cases, and is then checked, forecast and searchable like a built-in rule', async (t) => {
  const {deps, hr, model, send, save, approve, outcome} = await setUpComplianceOffice(t)
  const refusals = [
    [{limit: '13'}, /href="#f-breached-laterDay">[^<]*ควรได้ผล/],
    [{fact: 'nationalId'}, /href="#f-fact"/],
    [{since: within.fact}, /href="#f-since"/],
    [{clause: ''}, /href="#f-clause"/],
  ] as const
  for (const [wrong, place] of refusals) t.regex((await send(addPath, {...within, ...wrong})).text, place)
  t.regex((await hr.post(addPath, within)).text, /href="#f-scans"/)
  t.regex((await send(`${changes}/new/official/at-most`, {fact: 'probationEvaluations', limit: '1.5'})).text, /จำนวนนับ/)
  await model('/compliance/results')
  const change = await save(addPath, within)
  await approve(change)
  const {ruleId} = await model(change)
  t.like((await model(`/compliance/results?rule=${ruleId}`)).items, [
    {outcome: 'ยังไม่ครบกำหนด', dueOn: '2027-01-17', heading: within.title},
  ])
  t.like(await calculateBreachForecast(deps, '2027-01-19'), [{ruleId, breachedOn: '2027-01-18', missed: null}])
  t.true((await hr.get('/search?q=หนังสือทดสอบ')).text.includes(ruleId))
  await approve(await save(`${change}/revocation`, {reason: 'ผิด'}))
  t.is(await outcome(ruleId), undefined)
  for (const path of [change, '/compliance', '/compliance/years/2570']) t.is((await hr.get(path)).status, 200)
})

test('an unreadable rule change, or a rule that throws on a record, does not affect other rules', async (t) => {
  const {deps, hr, model, save, approve, outcome} = await setUpComplianceOffice(t)
  const change = await save(addPath, within)
  await approve(change)
  await approve(await save(`${absenceRulePath}/numbers`, shorter))
  const {ruleId} = await model(change)
  const stored = deps.officeLaw.changes
  const spoil = async (old: string, wrong: string) => {
    deps.officeLaw.changes = stored.map((each) => ({...each, content: each.content.replaceAll(old, wrong)}))
    await runComplianceCheck(deps)
    await calculateBreachForecast(deps, '2027-02-01')
    return [await outcome(ruleId), await outcome()]
  }
  t.deepEqual(await spoil('"days":12', '"days":1000000000000'), ['undecided', 'breached'])
  t.deepEqual(await spoil('disciplinaryCaseOpenedOn', 'goneOn'), [undefined, 'breached'])
  t.regex((await hr.get(change)).text, /versions\[0\].requires.all\[0\].fact/)
  t.is((await model('/compliance/rules')).warning.items[0].href, change)
})

const upload = (client: Client, ...texts: (string | Buffer)[]) =>
  client.upload(
    `${changes}/import`,
    {reason: 'จากจังหวัดอื่น'},
    texts.map((text, at) => ({field: 'files', name: `${at}.json`, bytes: Buffer.from(text)})),
  )

test('another province can import exported rule files, and errors name their location in the files', async (t) => {
  const first = await setUpComplianceOffice(t)
  await first.approve(await first.save(`${absenceRulePath}/numbers`, shorter))
  t.true((await first.hr.get(`${changes}/rules.zip`)).text.includes(`${absenceRuleId}.cases.json`))
  const zip = await fromBufferPromise(
    await buffer(buildRulesZip([requireCatalogueRule(currentRuleCatalogue(first.deps), absenceRuleId)])),
  )
  const texts: string[] = []
  for await (const entry of zip.eachEntry()) texts.push(String(await buffer(await zip.openReadStreamPromise(entry))))
  const [rule = '', cases = ''] = texts
  const {hr, as, model, approve, outcome} = await setUpComplianceOffice(t)
  const refusals = [
    [[rule], /สองไฟล์ของเกณฑ์เดียวกัน คือ/],
    [[rule, '{'], /1.json ไม่ใช่ไฟล์เกณฑ์/],
    [[rule.replace(shorter.title, '\ufffd'), cases], /0.json ไม่ใช่ไฟล์เกณฑ์/],
    [[rule, cases + ' '.repeat(100_000)], /มีขนาดเกิน/],
    [[rule.replace('"fact": "absentSince"', '"fact": "absentSinse"'), cases], /applies.all\[1\].fact[^<]*absentSince/],
    [[rule.replace('2027-01-13', '2027-01-14'), cases], /versions\[1\].from/],
    [[rule, cases.replace('"expect": "breached"', '"expect": "met"')], /cases\[\d+\][^<]*ควรได้ผล/],
    [[rule.replace('"days": 7', '"days": 7000'), cases], /versions\[1\].parameters.days/],
    [
      [rule.replace('"days": 7', '"days": 7, "odd": 1}, "alsoUsed": ["odd"], "note": {"th": "ก", "en": "a"'), cases],
      /parameters.odd: ระบบไม่รู้จัก/,
    ],
    [[rule.replace('"settings": []', '"alsoUsed": ["days"]'), cases], /เงื่อนไขในไฟล์ต่างจาก/],
  ] as const
  for (const [files, why] of refusals) t.regex(String(extractErrorText((await upload(hr, ...files)).text)), why)
  t.is((await upload(await as({roles: ['centre-head']}), rule, cases)).status, 403)
  await approve(
    (
      await upload(
        hr,
        Buffer.from(`\uFEFF${cases}`, 'utf16le'),
        `\uFEFF${rule.replaceAll('\n', '\r\n').replace(shorter.title, '$&\\u0000')}`,
      )
    ).location?.replace(/\?.*/, '') ?? '',
  )
  t.is(await outcome(), 'breached')
  t.like(await model(absenceRulePath), {title: shorter.title, citation: {certainty: 'recalled'}})
})

test('every rule template produces a valid rule for every record field that can be chosen in it', async (t) => {
  const {file} = requireCatalogueRule(shipped, absenceRuleId)
  for (const subject of shipped.subjects.values())
    for (const pattern of ruleTemplateKinds.filter((each) => subjectSupportsRuleTemplate(subject, each)))
      for (const [at, [fact]] of listFactsForRuleTemplate(subject, pattern).entries()) {
        const since = pattern === 'every' ? null : (listDateFacts(subject).find(([name]) => name !== fact)?.[0] ?? null)
        const examples = ['met', 'breached'].map((key, fails) =>
          isDateBasedRuleTemplate(pattern)
            ? {key, day: '2027-01-31', laterDay: fails ? '2027-12-01' : '2027-02-01'}
            : {key, value: (pattern === 'at-most') === Boolean(fails) ? 9 : 0},
        )
        const only = listRuleScopeOptions(subject)[at]?.key ?? null
        const {cases, ...meaning} = buildRuleFromTemplate(pattern, subject, {
          fact,
          since,
          limit: 3,
          only,
          fromDay: '2027-01-31',
          examples,
        })
        const rule = readOneRule(shipped, absenceRuleId, {...file, subject: subject.name, ...meaning}, cases)
        t.deepEqual(
          (await runRuleCases({...shipped, rules: new Map([[absenceRuleId, rule]])})).failed,
          [],
          `${subject.name} ${fact}`,
        )
      }
})

test('every parameter of every shipped rule can be set to both ends of its range', (t) => {
  for (const {id, title, remedy, versions} of shipped.rules.values())
    for (const end of ['min', 'max'] as const) {
      const old = Object.entries(latestNumericParameters({versions}))
      t.true(
        old.every(([name, value]) => isInRange(value, allowedParameterRange(name, value))),
        id,
      )
      const numbers = Object.fromEntries(old.map(([name, value]) => [name, allowedParameterRange(name, value)[end]]))
      const content = JSON.stringify({kind: 'numbers', numbers, title, remedy})
      const change = {
        id,
        ruleId: id,
        kind: 'numbers',
        content,
        fromDay: versions.at(-1)?.from ?? '',
        shippedFingerprint: null,
      } as const
      t.deepEqual([...applyRuleChanges(shipped, [change], '2027-01-15').broken], [])
    }
})

test('the page of a rule with an `any` group says that meeting one of the conditions is enough', async (t) => {
  const {hr} = await setUpComplianceOffice(t)
  const rule = [...shipped.rules.values()].find(({versions}) =>
    versions.some(({requires}) => 'any' in requires && requires.any.length > 1),
  )
  t.regex((await hr.get(`/compliance/rules/${rule?.id}`)).text, /ต้องเป็นดังนี้<\/h3><ul class="conditions"><li>ข้อใดข้อหนึ่ง/)
})

test('adding a rule about a restricted field does not reveal that field', async (t) => {
  const {deps, as, model, save, absent} = await setUpComplianceOffice(t)
  await changeOfficial(deps, absent, {onProbationSince: '2027-01-02'})
  const chief = await as({roles: ['head-of-office']})
  const change = await save(
    addPath,
    {...within, fact: 'onProbationSince', since: 'birthDate', fromDay: '1/1/2520'},
    chief,
  )
  await runJobs(deps)
  t.is((await model(change)).impact.items.length, 1)
  t.deepEqual((await model(change, chief)).impact.counts, [])
  t.regex((await chief.get(await save(`${change}/proposal`, {route: 'governor'}, chief))).text, /เปลี่ยนไป 0 รายการ/)
})

test('a parameter set by an approved rule change overrides the office’s own value, and cannot be edited until the change is revoked', async (t) => {
  const {deps, hr, model, save, approve} = await setUpComplianceOffice(t)
  const rule = 'civil-service/probation-evaluated'
  const path = `/compliance/rules/${rule}/parameters/months`
  const set = async (value: string, version: string) => (await hr.post(path, {value, version, reason: 'เป้า'})).status
  const months = async () =>
    (await loadRuleDeadlines(deps, deps.db, {}, {months: {rule, name: 'months'}})).number('months', '2027-02-01')
  t.is(await set('9', '0'), 303)
  const wording = {title: 'ทดลองงาน', titleEn: '', remedy: 'ประเมิน', remedyEn: '', reason: 'ตามตัวบท'}
  const change = await save(`/compliance/rules/${rule}/numbers`, {
    ...wording,
    'number-months': '5',
    fromDay: '15/1/2570',
  })
  await approve(change)
  t.is(await set('11', '1'), 409)
  t.like(await model(path), {value: '5', own: false, fixed: true})
  t.is(await months(), 5)
  t.notRegex((await hr.get(path)).text, /name="value"|ค่าตั้งต้นของระบบ/)
  t.false((await model(`${path}Extended`)).fixed)
  await approve(await save(`${change}/revocation`, {reason: 'ผิด'}))
  t.is(await months(), 9)
  t.is(await set('8', '1'), 303)
})

test('an earlier result keeps the citation that was in force on its date', async (t) => {
  const {deps, hr, save, approve} = await setUpComplianceOffice(t)
  await approve(await save(`${absenceRulePath}/confirmation`, {clause: 'ข้อใหม่', fromDay: '1/2/2570'}))
  await runComplianceCheck(depsWithToday(deps, '2027-01-25'))
  const {id} = await deps.db
    .selectFrom('ruleResult')
    .select('id')
    .where('ruleId', '=', absenceRuleId)
    .executeTakeFirstOrThrow()
  const page = async () => (await hr.get(`/compliance/results/${id}`)).text
  t.notRegex(await page(), /แหล่งอ้างอิงในขณะนั้น:|ข้อใหม่/)
  await refreshOfficeRuleChanges(depsWithToday(deps, '2027-02-01'))
  const {instrument, clause} = requireCatalogueRule(shipped, absenceRuleId).citation
  t.true((await page()).includes(`แหล่งอ้างอิงในขณะนั้น: ${instrument} ${clause}`))
  t.regex(await page(), /ข้อใหม่/)
})

test('every rule about a past event has a date that selects the rule’s version, so that later rule changes do not affect closed records', (t) => {
  const ofThePresent = ['official', 'committee', 'auditor', 'audit-charter', 'audit-unit', 'traffic-log']
  const undated = [...shipped.rules.values()].filter(
    ({subject, versions}) =>
      !ofThePresent.includes(subject.name) &&
      versions.some(({onDay, dueOn, nextOn}) => onDay === null && dueOn.length + nextOn.length === 0),
  )
  t.deepEqual(
    undated.map(({id}) => id),
    [],
  )
})

test('the impact of a draft is recalculated on request', async (t) => {
  const {deps, hr, model, save} = await setUpComplianceOffice(t)
  const change = await save(`${absenceRulePath}/numbers`, shorter)
  await runJobs(deps)
  t.is((await hr.post(`${change}/impact`)).status, 303)
  t.is((await model(change)).impact, null)
  await runJobs(deps)
  t.like((await model(change)).impact, {items: [{outcomeAfter: 'breached'}]})
})
