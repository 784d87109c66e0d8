import test from 'ava'
import {olderReleasedFormats} from '../../support/releases/released-formats.ts'
import {assertRuleChangesSurviveUpgrade} from '../../support/releases/rule-changes.ts'

// Offices can change rules since data format 3.
for (const format of olderReleasedFormats.filter((each) => each >= 3))
  test.serial(
    `format ${format}: approved rule imports, parameter changes and added rules still apply after the upgrade`,
    (t) => assertRuleChangesSurviveUpgrade(t, format),
  )
