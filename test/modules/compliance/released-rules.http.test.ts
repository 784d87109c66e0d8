import test from 'ava'
import {currentRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {lastReleasedFormat} from '../../support/releases/released-formats.ts'
import {
  assertRuleChangesSurviveUpgrade,
  buildExportedRule,
  independenceRuleId,
} from '../../support/releases/rule-changes.ts'
import {setUpComplianceOffice} from './law-office.ts'

test('rules that an earlier release exported are imported and approved', async (t) => {
  const {deps, as, approve} = await setUpComplianceOffice(t)
  const chief = await as({roles: ['head-of-office']})
  for (const id of [independenceRuleId, 'internal-auditors/agreed-action-on-time']) {
    const {file, cases} = buildExportedRule(id)
    const title = {th: 'เกณฑ์จากจังหวัดอื่น', en: 'A rule from another province'}
    const files = [{...file, title}, cases].map((content, index) => ({
      field: 'files',
      name: `${index}.json`,
      bytes: Buffer.from(JSON.stringify(content)),
    }))
    const {status, location} = await chief.upload('/compliance/rule-changes/import', {reason: 'จากจังหวัดอื่น'}, files)
    t.is(status, 303, id)
    await approve(location?.replace(/\?.*/, '') ?? '', chief)
    t.true((await chief.get(`/compliance/rules/${id}`)).text.includes(title.th))
  }
  t.is(currentRuleCatalogue(deps).broken.size, 0)
})

test.serial(
  'approved rule imports, parameter changes and added rules of the last released format still apply after the upgrade',
  (t) => assertRuleChangesSurviveUpgrade(t, lastReleasedFormat),
)
