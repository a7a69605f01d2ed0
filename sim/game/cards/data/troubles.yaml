# What a crisis is called on the cards that no author has named: one for each kind, and one for none.

none: "It is urgent"
aggression: "An attack"
border_clash: "Shots at the border"
unrest: "Crowds in the streets"
insurgency: "Armed men in the hills"
terror: "A bomb in the capital"
trafficking: "Smugglers with machine guns"
disaster: "A disaster"
pressure: "A neighbour who closes his border"
coup: "Tanks before the parliament"
atrocities: "Graves that nobody explains"
