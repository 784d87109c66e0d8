import {chooseDemoTextsByLanguage} from '../../language.ts'
import {compliance as englishCompliance} from './en/compliance.ts'
import {compliance as thaiCompliance} from './th/compliance.ts'

export const complianceText = chooseDemoTextsByLanguage(thaiCompliance, englishCompliance)
