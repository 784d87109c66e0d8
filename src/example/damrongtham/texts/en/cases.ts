export const cases = {
  potholes: {
    title: 'Deep potholes in the road to the village',
    what: 'The dirt road to the village has deep potholes for about 800 metres. The school bus has to make a detour, and two motorcyclists have fallen.',
    end: 'The subdistrict authority has laid crushed stone and graded the road. Traffic passes normally.',
  },
  loanShark: {
    title: 'Illegal lender charges daily interest',
    what: 'I borrowed 20,000 baht for fertiliser. I have paid 200 baht a day in interest for six months, but the debt has not gone down. Please mediate.',
    end: 'The district mediated. The lender waived the interest and accepts repayments of 1,000 baht a month.',
  },
  surveyQueue: {
    title: 'No date for a land survey',
    what: 'I applied eight months ago for a survey to divide an inherited rice field and still have no date, so my siblings and I cannot transfer the land.',
    end: 'The surveyor has visited, and the new title deeds can be collected next month.',
  },
  pigFarm: {
    title: 'Smell from a pig farm',
    what: 'The pig farm at the end of the village discharges waste water into the stream. The smell is very strong in the evening, and there are swarms of flies.',
    end: 'The owner has dug another treatment pond and cleans the pens daily. A second inspection found less smell.',
  },
  mower: {
    title: 'Lawnmower ordered but not delivered',
    what: 'I transferred 4,900 baht to an online shop. A month later I have received nothing, and the shop keeps putting me off.',
    end: 'The shop has refunded the full amount.',
  },
  elderlyHome: {
    title: 'Elderly woman alone in a collapsing house',
    what: 'An 82-year-old woman lives alone. Her roof leaks, the posts are rotten, and she has no money for repairs.',
    end: 'She received a home improvement grant, and the villagers have completed the repairs.',
  },
  inheritance: {
    title: 'Advice on dividing an inherited rice field',
    what: 'Our father died without a will. We are five siblings and would like to know where to begin.',
    end: 'Explained how to apply for an estate administrator, and referred them to the public prosecutor’s rights protection office.',
  },
  waterSupply: {
    title: 'Village water supply has failed',
    what: 'There has been no tap water for two weeks. About 60 households have to buy water.',
    end: 'The pump has been replaced and the well flushed. All households have water again.',
  },
  drugs: {
    title: 'Gatherings at a field hut outside the village',
    what: 'Dozens of motorcycles come and go at a field hut at night. I suspect that methamphetamine is being sold.',
    end: 'A task force searched the hut, and three users have entered treatment.',
  },
  logging: {
    title: 'Illegal logging in the community forest',
    what: 'We found four fresh rosewood stumps in the community forest and hear chainsaws late at night.',
    end: 'The timber was seized and the case reported to the police. Joint patrols with the village have been arranged.',
  },
  rubberYard: {
    title: 'Waste water from a rubber buying yard',
    what: 'Water from a rubber buying yard runs into the rice fields. The rice is turning yellow, and it smells all day.',
    end: 'The operator has built a drain and a holding pond, and has paid for the damaged rice.',
  },
  borderPass: {
    title: 'Enquiry about a border pass',
    what: 'I want to take my mother to visit relatives in Savannakhet. Which documents do we need?',
    end: 'Gave the list of documents, the location and the opening hours.',
  },
  boundary: {
    title: 'Overlapping boundaries of land reform plots',
    what: 'My neighbour has planted cassava on about 800 square metres of my plot. Each of us relies on a different map.',
    end: 'The boundary was surveyed and marked again. Both parties accept it.',
  },
  queueJumping: {
    title: 'Waited all day while others jumped the queue',
    what: 'I arrived early in the morning. People who came with agents were served first, and I was told to come back without being given a reason.',
    end: 'The agency now issues queue tickets and displays the order. The petitioner has been served.',
  },
  tractor: {
    title: 'Second-hand tractor broke down in the first week',
    what: 'I bought a second-hand walking tractor for 38,000 baht. The gearbox failed after five days, and the shop will not repair it as promised.',
    end: 'The shop replaced the gearbox free of charge.',
  },
  wages: {
    title: 'Employer owes two months’ wages',
    what: 'Seven construction workers have not been paid for their last two months and cannot reach the contractor.',
    end: 'The labour inspector issued an order, and the employer has paid everyone in full.',
  },
  riverbank: {
    title: 'Riverbank collapsing close to houses',
    what: 'The river erodes more of the bank every year. It is now less than five metres from three houses.',
    end: 'Rocks have been laid as temporary protection, and an embankment is proposed for the next fiscal year.',
  },
  guarantor: {
    title: 'Advice for a guarantor who is asked to pay',
    what: 'I guaranteed my nephew’s loan for a pickup truck. He has missed four instalments, and the company has sent me a demand.',
    end: 'Explained a guarantor’s rights and advised asking for mediation before a lawsuit.',
  },
  gambling: {
    title: 'Illegal dice games in a rubber plantation',
    what: 'Dice games are held in a rubber plantation almost every night, and young people take part.',
    end: 'District officers raided the site and made arrests. No further gambling has been found.',
  },
  karaoke: {
    title: 'Loud karaoke bar until 2 a.m.',
    what: 'The bar next door plays loud music until 2 a.m. every night. A bedridden member of our family cannot sleep.',
    end: 'The owner was given a recorded warning. The bar has been soundproofed and closes on time.',
  },
  storm: {
    title: 'Roof damaged by a storm',
    what: 'The wind tore off our whole metal roof. We told the village head but have not received any materials.',
    end: 'Roofing sheets and timber were provided, and the repairs are complete.',
  },
  lorries: {
    title: 'A project’s lorries are damaging the road',
    what: 'Uncovered lorries carry earth through the village all day. There is a lot of dust, and the road is cracking.',
    end: 'The contractor has repaired the road, covers the loads and sprays water three times a day.',
  },
  marketDesk: {
    title: 'Request for a service desk on market days',
    what: 'It is hard for older people to travel into town. We would like officers to come and take cases once a month.',
    end: 'Gave the mobile unit’s schedule. The suggestion will be considered for the next plan.',
  },
  fence: {
    title: 'Public track fenced off',
    what: 'The cart track that we have used to reach our fields for decades has been closed with barbed wire. Those who objected were threatened.',
    end: 'The track was found to be public, and the fence has been removed.',
  },
  farmerRegister: {
    title: 'Left out of the register of farmers',
    what: 'I updated my registration on time but am not on the list for assistance. I have asked three times without an answer.',
    end: 'The plot number had been entered incorrectly. It was corrected, and the petitioner has been paid.',
  },
  allowance: {
    title: 'Request to check a disability allowance',
    what: 'I have just moved my house registration and do not know whether I must register again.',
    end: 'Checked the entitlement and helped to complete the application.',
  },
  electricity: {
    title: 'Request to extend electricity to the fields',
    what: 'Twelve households that live by their fields still have no electricity. We applied two years ago.',
    end: 'The electricity authority has put up poles and connected all households.',
  },
  charcoal: {
    title: 'Smoke from charcoal kilns reaches a school',
    what: 'Six charcoal kilns stand next to the school fence. The children have sore eyes and cough all morning.',
    end: 'The owner has moved the kilns away from the community.',
  },
  deposit: {
    title: 'Landlord will not return a deposit',
    what: 'I moved out as the contract allows and left the room undamaged, but the landlord will not return my deposit of 6,000 baht.',
    end: 'The landlord has returned the deposit.',
  },
}
