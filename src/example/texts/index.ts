import {chooseCatalogue} from '../language.ts'
import {settings as englishSettings} from './en/settings.ts'
import {settings as thaiSettings} from './th/settings.ts'

export const settingsText = chooseCatalogue(thaiSettings, englishSettings)
