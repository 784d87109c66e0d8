import {chooseDemoTextsByLanguage} from '../language.ts'
import {people as englishPeople} from './en/people.ts'
import {settings as englishSettings} from './en/settings.ts'
import {people as thaiPeople} from './th/people.ts'
import {settings as thaiSettings} from './th/settings.ts'

export const settingsText = chooseDemoTextsByLanguage(thaiSettings, englishSettings)
export const peopleText = chooseDemoTextsByLanguage(thaiPeople, englishPeople)
