"""What one seat may know, as records with numbers and translatable messages. Start at `sim.game.view.seat.SeatView`."""
