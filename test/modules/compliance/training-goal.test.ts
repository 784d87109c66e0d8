import test from 'ava'
import rule from '../../../rules/internal-auditors/auditor-training-hours.json' with {type: 'json'}

test('an auditor’s training hours are worded as the office’s own goal, not as a legal duty', (t) => {
  t.is(rule.severity, 'low')
  const {met, due, breached} = rule.sentences
  for (const {th, en} of [rule.title, met, due, breached]) {
    t.regex(th, /เป้าหมาย/)
    t.notRegex(th, /ต้อง|เกณฑ์|ครบกำหนด/)
    t.regex(en, /goal/i)
  }
})
