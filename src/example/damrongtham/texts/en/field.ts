import {translateGlossaryTermsToEnglish} from '#core'

export const field = {
  villages: {
    kokTum: 'Ban Kok Tum, Village 1',
    banKho: 'Ban Kho, Villages 1 and 2',
    pongKham: 'Ban Pong Kham, Village 3',
    paRai: 'Ban Pa Rai, Villages 1 and 4',
    phuWong: 'Ban Phu Wong, Village 2',
    naUdom: 'Ban Na Udom, Village 5',
    named: (subdistrict: string, spot: string) => `${translateGlossaryTermsToEnglish(subdistrict)}, ${spot}`,
  },
  outing: {
    officers: (leader: string) =>
      `${leader}\nAssistant district chief for the subdistrict\nLegal officer of the Provincial Justice Office`,
    cancellation: 'The community hall is being used to shelter disaster victims.',
    postponement: 'The date clashes with the village’s merit-making festival.',
  },
  visit: {
    visitors: (leader: string) => `${leader}\nSurveyor of the Provincial Land Office\nVillage head`,
    found:
      'The northern boundary marker is missing, and the parties disagree about the boundary.\nAll parties agreed to have the boundary surveyed first.',
  },
}
