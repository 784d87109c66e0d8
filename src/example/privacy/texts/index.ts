import {chooseDemoTextsByLanguage} from '../../language.ts'
import {privacy as englishPrivacy} from './en/privacy.ts'
import {privacy as thaiPrivacy} from './th/privacy.ts'

export const privacyText = chooseDemoTextsByLanguage(thaiPrivacy, englishPrivacy)
